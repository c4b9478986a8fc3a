# SPDX-License-Identifier: Apache-2.0
"""Types that Java's standard codec stores as text. The texts are exactly Java's, because the cluster compares bytes."""

from __future__ import annotations

import re
from collections.abc import Callable
from datetime import date, datetime, time, timedelta, timezone
from decimal import Decimal
from typing import Any
from uuid import UUID


def write(obj: Any) -> tuple[str, str] | None:
    """Returns the name of the codec and the text, or None if no text restores the object."""
    kind = type(obj)
    if kind is UUID:
        return "uuid", str(obj)
    if kind is Decimal and obj.is_finite():
        return "jdk:BigDecimal", str(obj).upper()
    if kind is date:
        return "jdk:LocalDate", obj.isoformat()
    if kind is timedelta:
        return "jdk:Duration", _duration(obj)
    if kind is time and obj.tzinfo is None and not obj.fold:
        return "jdk:LocalTime", _clock(obj, "minutes")
    if kind is not datetime or obj.fold:
        return None
    if obj.tzinfo is timezone.utc:
        return "instant", _clock(obj.replace(tzinfo=None), "seconds") + "Z"
    if obj.tzinfo is None:
        return "jdk:LocalDateTime", _clock(obj, "minutes")
    if type(obj.tzinfo) is timezone:
        offset = obj.utcoffset()
        if obj.tzname() == str(timezone(offset)) and not offset.microseconds and abs(offset) <= timedelta(hours=18):
            return "jdk:OffsetDateTime", _clock(obj, "minutes")
    return None


def _clock(moment: time | datetime, shortest: str) -> str:
    if moment.microsecond:
        return moment.isoformat(timespec="microseconds" if moment.microsecond % 1000 else "milliseconds")
    return moment.isoformat(timespec="seconds" if moment.second else shortest)


def _duration(span: timedelta) -> str:
    micros = span // timedelta(microseconds=1)
    minutes, rest = divmod(abs(micros), 60_000_000)
    seconds = f"{rest // 1_000_000}.{rest % 1_000_000:06}".rstrip("0").rstrip(".")
    parts = {"H": str(minutes // 60), "M": str(minutes % 60), "S": seconds}
    sign = "-" if micros < 0 else ""
    return "PT" + ("".join(sign + number + unit for unit, number in parts.items() if number != "0") or "0S")


def _read_duration(text: str) -> timedelta:
    match = re.fullmatch(r"PT(?:(-?\d+)H)?(?:(-?\d+)M)?(?:(-?\d+(?:\.\d+)?)S)?", _iso(text))
    if not match:
        raise ValueError(text)
    return timedelta(hours=int(match[1] or 0), minutes=int(match[2] or 0), seconds=float(match[3] or 0))


def _iso(text: str) -> str:
    """Cuts nanoseconds off, and replaces the Z that Python 3.10 does not read."""
    return re.sub(r"(\.\d{6})\d+", r"\1", text).replace("Z", "+00:00")


def _read_datetime(text: str) -> datetime:
    return datetime.fromisoformat(_iso(text))


READERS: dict[str, Callable[[str], Any]] = {
    "uuid": UUID,
    "instant": _read_datetime,
    "jdk:BigDecimal": Decimal,
    "jdk:Duration": _read_duration,
    "jdk:LocalDate": date.fromisoformat,
    "jdk:LocalTime": lambda text: time.fromisoformat(_iso(text)),
    "jdk:LocalDateTime": _read_datetime,
    "jdk:OffsetDateTime": _read_datetime,
}
