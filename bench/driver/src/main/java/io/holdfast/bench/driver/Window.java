// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.driver;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/**
 * Result of one period of load.
 *
 * @param nanos the time from the start until the end of the last call
 * @param fewest the number of calls of the slowest caller
 * @param most the number of calls of the fastest caller
 * @param latencies the nanoseconds of each call
 */
public record Window(long nanos, long fewest, long most, Histogram latencies) {
    /** Returns the completed calls per second. */
    public double rate() {
        return latencies.getTotalCount() * 1e9 / nanos;
    }

    /** Returns a percentile, from 0 to 100, of the latencies in milliseconds. */
    public double millisAt(double percentile) {
        return latencies.getValueAtPercentile(percentile) / 1e6;
    }

    /** Returns this window as four fields with tabs between them. The last is a compressed histogram in Base64. */
    public String encode() {
        ByteBuffer buffer = ByteBuffer.allocate(latencies.getNeededByteBufferCapacity());
        byte[] bytes = new byte[latencies.encodeIntoCompressedByteBuffer(buffer)];
        buffer.get(0, bytes);
        return nanos + "\t" + fewest + "\t" + most + "\t" + Base64.getEncoder().encodeToString(bytes);
    }

    /** Returns the window of a text from {@link #encode}. */
    public static Window decode(String text) {
        String[] fields = text.split("\t", -1);
        try {
            return new Window(
                    Long.parseLong(fields[0]),
                    Long.parseLong(fields[1]),
                    Long.parseLong(fields[2]),
                    Histogram.decodeFromCompressedByteBuffer(
                            ByteBuffer.wrap(Base64.getDecoder().decode(fields[3])), 0));
        } catch (DataFormatException e) {
            throw new IllegalArgumentException("not a window: " + text, e);
        }
    }
}
