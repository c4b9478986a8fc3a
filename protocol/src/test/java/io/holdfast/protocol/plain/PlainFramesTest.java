// SPDX-License-Identifier: Apache-2.0
package io.holdfast.protocol.plain;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PlainFramesTest {
    private final Random random = new Random(57);

    /** Released clients send these bytes. */
    @Test
    void offer_isThePrefaceOfHttp2_withOneSetting() {
        assertThat(HexFormat.of().formatHex(PlainFrames.OFFER.toByteArray()))
                .isEqualTo("505249202a20485454502f322e300d0a0d0a534d0d0a0d0a000006040000000000f04800000001");
    }

    @Test
    void eachStatus_isDecodedAsItWasEncoded() {
        for (Status.Code code : Status.Code.values()) {
            for (String description : new String[] {null, "\n", "größer als 8 MiB"}) {
                Status decoded = PlainFrames.decodeStatus(
                        PlainFrames.encodeStatus(code.toStatus().withDescription(description)));

                assertThat(decoded.getCode()).isEqualTo(code);
                assertThat(decoded.getDescription()).isEqualTo(description);
            }
        }
    }

    @Test
    void anyPayload_givesAStartAndAStatus_thatSurviveAnotherRound() {
        for (int i = 0; i < 2_000; i++) {
            byte[] payload = new byte[random.nextInt(40)];
            random.nextBytes(payload);
            PlainFrames.Start start = PlainFrames.Start.decode(payload);
            Status status = PlainFrames.decodeStatus(payload);

            assertThat(PlainFrames.Start.decode(start.encode())).isEqualTo(start);
            assertThat(PlainFrames.decodeStatus(PlainFrames.encodeStatus(status)))
                    .hasToString(status.toString());
        }
    }

    @Test
    void start_ignoresFurtherLines_andPrintsNoCredentials() {
        PlainFrames.Start start = PlainFrames.Start.decode(new PlainFrames.Start("m", "Bearer t\nlater").encode());

        assertThat(start.authorization()).isEqualTo("Bearer t");
        assertThat(start).hasToString("m");
    }
}
