// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.codec;

/**
 * Converts the values of one class to bytes and back, for a format in which equal values can have different bytes, or
 * which does not restore every value. {@link io.holdfast.client.Codecs#opaque(String, OpaqueFormat)} and {@link
 * StandardCodec#with(String, Class, OpaqueFormat)} make a codec of it.
 *
 * <p>Any thread may call the methods, also at the same time. They must not return null or change their arguments.
 *
 * @param <T> the class
 */
public interface OpaqueFormat<T> {
    /**
     * Returns the bytes that the cluster stores for a value.
     *
     * @throws IllegalArgumentException if the format does not support the value
     */
    byte[] write(T value);

    /** Returns the value of stored bytes. If it throws an exception, the value counts as not decodable. */
    T read(byte[] bytes);

    /**
     * Returns the same bytes for all results of {@link #write} that stand for equal values, and only for those. From
     * cluster version 6, the cluster stores a hash of them with the value, and treats values with the same hash as
     * equal. So the result must stay the same in later versions of the program.
     */
    byte[] canonical(byte[] written);

    /**
     * Checks a value that is going to be stored. It is not called for a value that is only compared or searched for.
     *
     * @param written the result of {@link #write} for the value
     * @throws IllegalArgumentException if {@link #read} would not restore the value
     */
    default void check(T value, byte[] written) {}
}
