# SPDX-License-Identifier: Apache-2.0
"""Checks a folder in Maven's layout against the rules of Maven Central: central.py --signed|--unsigned FOLDER"""

import hashlib
import sys
from collections.abc import Iterator
from pathlib import Path
from xml.etree import ElementTree

GROUP = "io.holdfast"
METADATA = ("name", "description", "licenses/license/name", "developers/developer/name")
ADDRESSES = ("url", "scm/url", "scm/connection")


def text(element: ElementTree.Element, path: str) -> str:
    return element.findtext("{*}" + path.replace("/", "/{*}"), "").strip()


def problems(folder: Path, signed: bool) -> Iterator[str]:
    """Yields each broken rule. Only a signed release needs signatures and the project's public address."""
    poms = {file: ElementTree.parse(file).getroot() for file in sorted(folder.rglob("*.pom"))}
    published = {text(pom, "artifactId"): pom for pom in poms.values()}
    if not poms:
        yield f"{folder} has no POM"
    for file, pom in poms.items():
        if file.parent.name.endswith("SNAPSHOT"):
            yield f"{file.name} is a snapshot"
        parent = published.get(text(pom, "parent/artifactId"), pom)
        for path in METADATA + ADDRESSES if signed else METADATA:
            if not text(pom, path) and (path == "name" or not text(parent, path)):  # a name is not inherited
                yield f"{file.name} has no {path}"
        for name in sorted(needed_artifacts(pom) - published.keys()):
            yield f"{file.name} needs {name}, which is not published"
        yield from missing_files(file, text(pom, "packaging") != "pom", signed)


def needed_artifacts(pom: ElementTree.Element) -> set[str]:
    is_bom = text(pom, "artifactId").endswith("-bom")
    used = pom.findall("{*}parent") + pom.findall(".//{*}dependency" if is_bom else "{*}dependencies/{*}dependency")
    return {
        text(each, "artifactId") for each in used if text(each, "groupId") == GROUP and text(each, "scope") != "test"
    }


def missing_files(pom: Path, has_jar: bool, signed: bool) -> Iterator[str]:
    for suffix in (".jar", "-sources.jar", "-javadoc.jar") if has_jar else ():
        if not pom.with_name(pom.stem + suffix).exists():
            yield f"{pom.stem}{suffix} is missing"
    for file in sorted(pom.parent.iterdir()):
        if file.suffix in (".md5", ".sha1", ".asc"):
            continue
        for algorithm in ("md5", "sha1"):
            stated = Path(f"{file}.{algorithm}")
            if (
                not stated.exists()
                or stated.read_text().strip() != hashlib.new(algorithm, file.read_bytes()).hexdigest()
            ):
                yield f"{stated.name} is missing or wrong"
        if signed and not Path(f"{file}.asc").exists():
            yield f"{file.name} has no signature"


def main(mode: str, folder: str) -> None:
    signed = mode == "--signed"
    if found := list(problems(Path(folder), signed)):
        sys.exit("Maven Central would refuse this release:\n  " + "\n  ".join(found))
    rest = "" if signed else ", apart from the signatures and the project's address, which only --sign checks"
    print(f"The artifacts meet the rules of Maven Central{rest}.")


if __name__ == "__main__":
    main(*sys.argv[1:])
