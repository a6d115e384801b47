# SPDX-License-Identifier: Apache-2.0
"""A mistake in bench/gates.json is an error, because such a gate would check nothing."""

import sys

import pytest
from launcher import ROOT

sys.path.insert(0, str(ROOT / "bench"))
import gates


@pytest.mark.parametrize("name", ["claims_faster", "least_rows", "phase_of_floor", "bound", "leader"])
def test_a_misspelt_name_is_refused(name, tmp_path):
    wrong = tmp_path / "gates.json"
    wrong.write_text(gates.FILE.read_text().replace(f'"{name}"', f'"{name[:-1]}"', 1))
    assert gates.read_gates("queue")["claims_faster"] > 1
    with pytest.raises(SystemExit, match=f'"{name[:-1]}"'):
        gates.read_gates("queue", wrong)
