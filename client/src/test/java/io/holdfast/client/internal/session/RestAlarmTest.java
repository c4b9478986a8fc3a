// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import static io.holdfast.client.internal.session.RestAlarm.ANSWER_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import io.holdfast.client.internal.transport.Channels;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestAlarmTest {
    @Test
    void alarm_waitsForTheNextAnswer_unlessTheRestHasBecomeShorter() {
        List<Long> delays = new ArrayList<>();
        Channels timers = Reflection.newProxy(Channels.class, (proxy, schedule, arguments) -> {
            delays.add((Long) arguments[1]);
            return null;
        });
        RestAlarm alarm = new RestAlarm(timers, () -> {});

        alarm.restBegan(100, 90);
        alarm.restBegan(100, 91);
        alarm.restBegan(80, 72);
        alarm.restBegan(100, 93);

        assertThat(delays).containsExactly(90 + ANSWER_NANOS, 91 + ANSWER_NANOS, 72L, 93 + ANSWER_NANOS);
    }
}
