// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.lease;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class SecretsTest {
    @Test
    void secrets_areEqual_onlyByteForByte() {
        ByteString secret = ByteString.copyFromUtf8("open sesame");

        assertThat(Secrets.areEqual(secret, ByteString.copyFromUtf8("open sesame")))
                .isTrue();
        assertThat(Secrets.areEqual(secret, ByteString.copyFromUtf8("open sesamf")))
                .isFalse();
        assertThat(Secrets.areEqual(secret, ByteString.EMPTY)).isFalse();
    }
}
