# SPDX-License-Identifier: Apache-2.0
"""The workloads and the rivals of ../policies.py."""
