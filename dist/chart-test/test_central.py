# SPDX-License-Identifier: Apache-2.0
"""The check of dist/release reports each broken rule."""

import hashlib
import runpy

import pytest

from control_plane import ROOT

problems = runpy.run_path(str(ROOT / "dist/central.py"))["problems"]
POM = """<project><artifactId>a</artifactId><name>A</name><description>An artifact</description>
<licenses><license><name>L</name></license></licenses><developers><developer><name>D</name></developer></developers>
<dependencies><dependency><groupId>io.holdfast</groupId><artifactId>b</artifactId><scope>test</scope></dependency>
</dependencies></project>"""


def publish(folder, pom):
    for name in ("a-1.pom", "a-1.jar", "a-1-sources.jar", "a-1-javadoc.jar"):
        (folder / name).write_text(pom)
        for algorithm in ("md5", "sha1"):
            (folder / f"{name}.{algorithm}").write_text(hashlib.new(algorithm, pom.encode()).hexdigest())


@pytest.mark.parametrize(
    "removed, problem",
    [("An artifact", "has no description"), ("<scope>test</scope>", "needs b, which is not published")],
)
def test_incomplete_pom_is_reported(tmp_path, removed, problem):
    publish(tmp_path, POM.replace(removed, ""))
    assert list(problems(tmp_path, False)) == ["a-1.pom " + problem]


def test_missing_and_changed_files_are_reported(tmp_path):
    publish(tmp_path, POM)
    assert list(problems(tmp_path, False)) == []
    assert {"a-1.pom has no scm/url", "a-1.jar has no signature"} < set(problems(tmp_path, True))
    (tmp_path / "a-1-javadoc.jar").unlink()
    (tmp_path / "a-1.jar.md5").write_text("0")
    assert list(problems(tmp_path, False)) == ["a-1-javadoc.jar is missing", "a-1.jar.md5 is missing or wrong"]
