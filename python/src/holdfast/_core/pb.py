# SPDX-License-Identifier: Apache-2.0
"""The top-level messages, enums and enum values of `holdfast.v1`, as attributes of this module.

They are built from a descriptor set, because code that protoc generates does not load on older runtimes.
"""

import pkgutil
from typing import Any

from google.protobuf import descriptor_pb2, descriptor_pool, message_factory
from google.protobuf.internal.enum_type_wrapper import EnumTypeWrapper

# A private pool does not conflict with code that the program has generated from the same files.
_pool = descriptor_pool.DescriptorPool()
_class_of = getattr(message_factory, "GetMessageClass", None) or message_factory.MessageFactory(_pool).GetPrototype


def _load() -> None:
    _pool.AddSerializedFile(descriptor_pb2.DESCRIPTOR.serialized_pb)
    for proto in descriptor_pb2.FileDescriptorSet.FromString(pkgutil.get_data(__name__, "protocol.binpb")).file:
        file = _pool.AddSerializedFile(proto.SerializeToString())
        for name, message in file.message_types_by_name.items():
            globals()[name] = _class_of(message)
        for name, enum in file.enum_types_by_name.items():
            globals()[name] = EnumTypeWrapper(enum)
            globals().update((value.name, value.number) for value in enum.values)


def __getattr__(name: str) -> Any:
    raise AttributeError(f"The protocol has no message, enum or enum value {name!r}.")


_load()
