# SPDX-License-Identifier: Apache-2.0
"""Puts many mutants into one source, so that a single build serves all of them.

A function's body becomes a switch with a copy of the body for each mutant, and a member's default value becomes a
condition. The environment chooses the mutant when the tests start: see chosen.hpp. Constants of compile time cannot
be chosen so.
"""

import re
from collections.abc import Iterator

from mutants import Mutant, blank, parenthesis_end

BODY = re.compile(r"\)(?: const)?(?: noexcept)? (?=\{)")
DEFAULT_VALUE = re.compile(r"^  [\w:]+ \w+ = ([\w:]+);", re.MULTILINE)
ERROR = re.compile(r"^mutant-(\d+):\d+:\d+: error", re.MULTILINE)


def places(source: str) -> Iterator[range]:
    """Yields the bodies of the functions, and the default values of members."""
    code, at = blank(source), 0
    while True:
        body = BODY.search(code, at)
        for value in DEFAULT_VALUE.finditer(code, at, body.start() if body else len(code)):
            yield range(*value.span(1))
        if not body:
            return
        at = parenthesis_end(code, body.end(), "{}")
        yield range(body.end(), at)


def can_switch(source: str, mutant: Mutant) -> bool:
    return any(mutant.begin in place for place in places(source))


def with_switches(source: str, numbered: dict[int, Mutant]) -> str:
    for place in reversed(list(places(source))):
        before, text, after = source[: place.start], source[place.start : place.stop], source[place.stop :]
        copies = {
            number: f'\n#line 1 "mutant-{number}"\n{each.apply(before + text)[place.start :]}\n#line 1 "original"\n'
            for number, each in numbered.items()
            if each.begin in place
        }
        if text.startswith("{"):
            cases = "".join(f"case {number}: {copy} break;" for number, copy in copies.items())
            text = f"{{ switch (::mutation::chosen()) {{ default: {text} break; {cases} }} }}"
        else:
            text = "".join(f"::mutation::chosen() == {number} ? {copy} : " for number, copy in copies.items()) + text
        source = before + text + after
    # Each copy of a caller would otherwise get all copies of such a function.
    return source.replace("[[gnu::always_inline]]", "")


def not_compiled(log: str) -> set[int]:
    """Returns the mutants in which the compiler has found an error."""
    return {int(number) for number in ERROR.findall(log)}
