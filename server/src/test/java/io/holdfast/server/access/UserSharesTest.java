// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserSharesTest {
    private static int fill(UserShares shares, long user) {
        return (int) IntStream.range(0, 2_000).filter(i -> shares.tryTake(user)).count();
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 2", "2, 1, 3", "64, 4, 80", "1024, 64, 1280"})
    void firstUser_getsTheLimit_andOthersTheirSharesOfTheReserve(int limit, int share, int maximum) {
        UserShares shares = new UserShares(limit);

        assertThat(fill(shares, UserShares.NO_USER)).isEqualTo(limit);
        assertThat(fill(shares, 1)).isEqualTo(share);
        shares.release(1);
        assertThat(fill(shares, UserShares.NO_USER)).isZero();
        assertThat(fill(shares, 1)).isEqualTo(1);
        LongStream.range(2, 100).forEach(user -> fill(shares, user));
        assertThat(shares.used()).isEqualTo(maximum);
    }
}
