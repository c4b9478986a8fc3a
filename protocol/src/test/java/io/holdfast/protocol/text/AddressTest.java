// SPDX-License-Identifier: Apache-2.0
package io.holdfast.protocol.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AddressTest {
    private final Random random = new Random(1);

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    @Test
    void anyList_hasItsAddresses_inEachSpelling() {
        for (int round = 0; round < 1_000; round++) {
            List<Address> expected = new ArrayList<>();
            StringBuilder list = new StringBuilder(any("", " ", "\uFEFF"));
            for (int left = random.nextInt(4); left > 0; left--) {
                String host = any(
                        "n" + round, "n-0.svc.local.", "10.0.0." + random.nextInt(256), "::" + round, "fe80::1%br-0");
                int port = random.nextInt(1, 65_536);
                expected.add(new Address(host, port));
                String clean = (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
                list.append(any(clean, "tcp://" + clean, "HTTP://" + clean + "/", "dns:///" + clean))
                        .append(any(",", " , ", ";", " ", "\r\n"));
            }
            assertThat(Address.split(list.toString()))
                    .map(Address::parse)
                    .as("%s", list)
                    .isEqualTo(expected);
        }
    }

    @Test
    void anyText_isAnAddressThatItContains_orIsNamedInTheRefusal() {
        for (int round = 0; round < 5_000; round++) {
            String text = Stream.generate(() -> any("a", "1", ":", ":1", "[", "]", ".", "/", "%", " ", "https://"))
                    .limit(random.nextInt(6))
                    .collect(Collectors.joining());
            try {
                Address address = Address.parse(text);
                assertThat(text.strip().replaceAll("[\\[\\]]", "")).isEqualTo(address.host() + ":" + address.port());
            } catch (IllegalArgumentException e) {
                assertThat(e).hasMessageStartingWith("'" + text + "' ");
            }
        }
    }
}
