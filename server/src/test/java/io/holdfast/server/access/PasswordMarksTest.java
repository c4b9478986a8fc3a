// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.User;
import org.junit.jupiter.api.Test;

class PasswordMarksTest {
    @Test
    void password_worksWithTheAdditionsOfAnEditor_alsoIfItWasStoredWithThem() {
        try (PasswordChecks checks = new PasswordChecks("n1", () -> 0)) {
            User clean = User.newBuilder()
                    .setPasswordHash(Passwords.hash("password"))
                    .build();
            User marked = User.newBuilder()
                    .setPasswordHash(Passwords.hash("\uFEFFpassword"))
                    .build();

            assertThat(checks.matches(clean, "\uFEFFpassword\r", "a").join()).isTrue();
            assertThat(checks.matches(clean, "\uFEFFpassword ", "a").join()).isFalse();
            assertThat(checks.matches(marked, "\uFEFFpassword", "a").join()).isTrue();
        }
    }
}
