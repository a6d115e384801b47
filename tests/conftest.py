# SPDX-License-Identifier: Apache-2.0
"""The options that this project adds to pytest."""

import pytest


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--update", action="store_true", help="record the new output in tests/cli/cases")
