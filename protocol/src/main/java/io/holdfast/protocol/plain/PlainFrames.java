// SPDX-License-Identifier: Apache-2.0
package io.holdfast.protocol.plain;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;

/** Format of plain frames. A frame has a type of one byte, the length of its payload in four bytes, and the payload. */
public final class PlainFrames {
    /**
     * First bytes of a client that offers plain frames: the preface of HTTP/2, with a setting from the range for
     * experiments. A proxy or an older node ignores the setting, and answers in HTTP/2.
     */
    public static final ByteString OFFER = ByteString.copyFrom("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", ISO_8859_1)
            .concat(ByteString.fromHex("000006" + "04" + "00" + "00000000" + "f048" + "00000001"));

    public static final int HEADER_BYTES = 5;

    /** Empty frame of a node. The first one accepts the offer, and clients ignore later ones. */
    public static final byte PING = 'P';

    /** First frame of a client, with a {@link Start}. */
    public static final byte START = 'S';

    /** Frame with one message of the method. */
    public static final byte MESSAGE = 'M';

    /** Last frame of a node, with a status. */
    public static final byte END = 'E';

    /**
     * Beginning of a call.
     *
     * @param method the full name, as in gRPC
     * @param authorization the value of that header; empty without credentials
     */
    public record Start(String method, String authorization) {
        public byte[] encode() {
            return (method + "\n" + authorization).getBytes(UTF_8);
        }

        /** Decodes any payload. Further lines are for later versions. */
        public static Start decode(byte[] payload) {
            String[] lines = new String(payload, UTF_8).split("\n", 3);
            return new Start(lines[0], lines.length > 1 ? lines[1] : "");
        }

        @Override
        public String toString() {
            return method;
        }
    }

    private PlainFrames() {}

    /** Returns the bytes of a frame. */
    public static ByteBuffer frame(byte type, byte[] payload) {
        return header(type, payload.length).put(payload).flip();
    }

    /** Returns the bytes of the frame with a message. */
    public static ByteBuffer frame(MessageLite message) {
        ByteBuffer frame = header(MESSAGE, message.getSerializedSize());
        try {
            message.writeTo(CodedOutputStream.newInstance(
                    frame.array(), frame.arrayOffset() + HEADER_BYTES, frame.remaining()));
        } catch (IOException e) {
            throw new IllegalStateException("a message is larger than its size", e);
        }
        return frame.rewind();
    }

    private static ByteBuffer header(byte type, int payloadBytes) {
        return ByteBuffer.allocate(HEADER_BYTES + payloadBytes).put(type).putInt(payloadBytes);
    }

    /** Returns the payload of {@link #END}: the code in one byte, and the description. */
    public static byte[] encodeStatus(Status status) {
        String description = Objects.requireNonNullElse(status.getDescription(), "");
        return ((char) status.getCode().value() + description).getBytes(UTF_8);
    }

    /** Decodes any payload of {@link #END}. A missing or unknown code gives {@code UNKNOWN}. */
    public static Status decodeStatus(byte[] payload) {
        Status status = payload.length == 0 ? Status.UNKNOWN : Status.fromCodeValue(payload[0]);
        return payload.length > 1 ? status.withDescription(new String(payload, 1, payload.length - 1, UTF_8)) : status;
    }

    /**
     * Parses the payload of {@link #MESSAGE}.
     *
     * @param type a marshaller of generated code
     * @throws io.grpc.StatusRuntimeException if the payload is no such message
     */
    public static <T> T parse(MethodDescriptor.Marshaller<T> type, byte[] payload) {
        var known = (MethodDescriptor.PrototypeMarshaller<T>) type;
        MessageLite prototype = (MessageLite) Objects.requireNonNull(known.getMessagePrototype());
        try {
            return known.getMessageClass().cast(prototype.getParserForType().parseFrom(payload));
        } catch (InvalidProtocolBufferException e) {
            throw Status.INTERNAL
                    .withDescription("The frame contains no valid message: " + e.getMessage())
                    .asRuntimeException();
        }
    }
}
