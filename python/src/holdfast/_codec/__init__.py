# SPDX-License-Identifier: Apache-2.0
"""Converts Python objects to the values that the cluster stores, and back."""

from holdfast._codec.codec import Codec
from holdfast._codec.model import Opaque, reference, references

__all__ = ["Codec", "Opaque", "reference", "references"]
