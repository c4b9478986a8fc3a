# SPDX-License-Identifier: Apache-2.0
import re

from nodes import ROOT

BY_NAME = re.compile(r"\b(pip[3x]?|uv|poetry|conda)\s+(install|add)\s+(-\S+\s+)*['\"]?holdfast(?![\w/])")


def test_no_page_installs_a_name_that_this_project_does_not_own():
    assert BY_NAME.search("pip install -U 'holdfast[test]'")
    pages = [*ROOT.glob("*.md"), *ROOT.glob("*/*.md"), *ROOT.glob("docs/**/*.md")]
    assert pages and not [each for each in pages if BY_NAME.search(each.read_text("utf-8"))]
