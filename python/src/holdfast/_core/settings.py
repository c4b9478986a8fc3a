# SPDX-License-Identifier: Apache-2.0
"""Options of a link: addresses, times, TLS and credentials."""

from __future__ import annotations

import base64
import math
import os
import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any


def split_address(address: str) -> tuple[str, int]:
    """Returns the host and the port, or raises ValueError."""
    match = re.fullmatch(r"(?:\[([\w:.%]+)\]|([\w.-]+)):(\d{1,5})", address, re.ASCII)
    if not match or not 0 < int(match[3]) < 65536:
        raise ValueError(f"{address!r} is not an address. Write host:port, as 127.0.0.1:4501 or [::1]:4501.")
    return match[1] or match[2], int(match[3])


@dataclass(frozen=True)
class Settings:
    """Checked options. Times are in seconds. A pickle contains the token and the password."""

    endpoints: tuple[str, ...]
    name: str = ""
    ttl: float = 60.0  # long, because a C call that holds the GIL also stops the keep-alives
    connect_timeout: float = 10.0
    tls: bool = False
    ca: str | None = None
    cert: str | None = None
    key: str | None = None
    token: str | None = field(default=None, repr=False)
    token_file: str | None = None
    user: str | None = None
    password: str | None = field(default=None, repr=False)
    insecure: bool = False
    max_queued: int = 100_000
    cluster: str = ""

    @classmethod
    def of(cls, endpoints: str | Iterable[str] | None = None, **fields: Any) -> Settings:
        """Returns settings whose missing fields come from the command line's environment variables."""
        if endpoints is None:
            endpoints = os.environ.get("HOLDFAST_ENDPOINTS", "")
        if isinstance(endpoints, str):
            endpoints = endpoints.split(",")
        if unknown := fields.keys() - cls.__annotations__.keys():
            raise TypeError(f"There is no option {min(unknown)!r}. A session has {', '.join(cls.__annotations__)}.")
        fields = {name: value for name, value in fields.items() if value is not None}

        def inherit(name: str, *unless: str) -> None:
            value = os.environ.get(f"HOLDFAST_{name.upper()}")
            if value and fields.keys().isdisjoint(unless):
                fields.setdefault(name, value)

        inherit("ca")
        inherit("key", "cert")
        inherit("cert")
        inherit("user", "token", "token_file")
        inherit("token", "user", "token_file")
        if "user" in fields:
            inherit("password")
        if fields.get("ca") == "system":
            fields.update(ca=None, tls=True)
        for name in ("ca", "cert", "key", "token_file"):
            if fields.get(name):  # each connection reads the files again, perhaps in another working directory
                fields[name] = os.path.abspath(fields[name])
        return cls(tuple(filter(None, (str(each).strip() for each in endpoints))), **fields)

    def __post_init__(self) -> None:
        if not self.endpoints:
            raise ValueError("There is no address of a node. Pass endpoints, or set HOLDFAST_ENDPOINTS.")
        for name in ("ttl", "connect_timeout", "max_queued"):
            if name == "connect_timeout" and self.connect_timeout == math.inf:
                continue
            if not (isinstance(getattr(self, name), int | float) and 0 < getattr(self, name) <= 1e9):
                raise ValueError(f"{name} is {getattr(self, name)!r}; it must be a number above 0 and at most 1e9.")
        if self.token is not None and not isinstance(self.token, str):
            raise TypeError("The token must be a str. For a token that changes, pass token_file.")
        if len(self.name.encode()) > 256:
            raise ValueError("The name of a client has at most 256 bytes of UTF-8.")
        if sum(each is not None for each in (self.token, self.token_file, self.user)) > 1:
            raise ValueError("Pass only one of token, token_file and user.")
        if (self.user is None) != (self.password is None) or ":" in (self.user or ""):
            raise ValueError("Pass user and password together. The name of a user must not contain ':'.")
        if self.key and not self.cert:
            raise ValueError(f"The key {self.key} has no certificate. Pass cert.")
        for address in self.endpoints:
            self.authorization(split_address(address)[0])

    @property
    def uses_tls(self) -> bool:
        return bool(self.tls or self.ca or self.cert)

    def authorization(self, host: str) -> str | None:
        """Returns the header with the credentials, if there are any. Raises ValueError if they cannot be sent."""
        token = self.token
        if self.token_file is not None:
            try:
                with open(self.token_file, "rb") as file:
                    token = file.read(4096).decode(errors="replace")
            except OSError as error:
                raise ValueError(f"The token in {self.token_file} cannot be read: {error.strerror}.") from error
        if token is None and self.user is None:
            return None
        if not (self.uses_tls or self.insecure or re.fullmatch(r"localhost|127(\.\d{1,3}){3}|::1", host)):
            raise ValueError(f"The credentials would reach {host} without encryption. Use TLS, or insecure=True.")
        if token is None:
            return "Basic " + base64.b64encode(f"{self.user}:{self.password}".encode()).decode()
        if not re.fullmatch(r"[!-~]{1,1024}", token.strip()):
            raise ValueError("The token is empty or malformed. Use the output of 'holdfast token add'.")
        return "Bearer " + token.strip()
