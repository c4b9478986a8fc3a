# SPDX-License-Identifier: Apache-2.0
"""Writes the package's descriptor set from the .proto files, or compares it with them (--check). Needs protoc."""

import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROTOS = ROOT / "protocol/src/main/proto"
TARGET = ROOT / "python/src/holdfast/_core/protocol.binpb"


def compiled() -> bytes:
    names = sorted(str(path.relative_to(PROTOS)) for path in PROTOS.rglob("*.proto"))
    with tempfile.TemporaryDirectory() as folder:
        for name in names:
            copy = Path(folder, name)
            copy.parent.mkdir(parents=True, exist_ok=True)
            # Debian's protoc 3.21 lacks this option, which does not affect the encoding.
            copy.write_bytes((PROTOS / name).read_bytes().replace(b" [debug_redact = true]", b""))
        subprocess.run(["protoc", "--descriptor_set_out=set", *names], cwd=folder, check=True)
        return Path(folder, "set").read_bytes()


if __name__ == "__main__":
    if not sys.argv[1:]:
        TARGET.write_bytes(compiled())
    elif sys.argv[1:] != ["--check"]:
        sys.exit(__doc__)
    elif TARGET.read_bytes() != compiled():
        sys.exit(f"{TARGET} differs from the .proto files. Run: python3 python/tools/descriptors.py")
