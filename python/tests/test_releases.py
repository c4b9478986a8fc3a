# SPDX-License-Identifier: Apache-2.0
"""The package offers all that each release offered (docs/compatibility.md)."""

import runpy
from pathlib import Path

import pytest

HERE = Path(__file__).parent
API = runpy.run_path(str(HERE.parent / "tools" / "api.py"))


def test_package_offers_all_that_the_releases_offered():
    recordings = sorted((HERE / "releases").glob("*.txt"))
    assert recordings
    for recording in recordings:
        assert API["breaks"](recording.read_text().splitlines(), API["describe"]()) == [], recording.name


def facts(function):
    function.__module__ = "holdfast"
    return API["facts_of"]("f", function)


@pytest.mark.parametrize(
    "later, expected",
    [
        (lambda a=0, b=1, c=2: 0, []),
        (lambda a, b=2: 0, ["lost: f | default of b is 1"]),
        (lambda a, *, b=1: 0, ["lost: f | argument 2 is b"]),
        (lambda a, /, b=1: 0, ["lost: f | takes the keyword a"]),
        (lambda a, b=1, *, c: 0, ["new: f | requires c"]),
    ],
)
def test_only_additions_are_compatible(later, expected):
    assert API["breaks"](facts(lambda a, b=1: 0), facts(later)) == expected
