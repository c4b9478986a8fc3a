// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.namespace;

import io.holdfast.client.codec.Codec;
import io.holdfast.client.lock.Guardable;
import io.holdfast.client.object.SharedObject;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A set of named attributes that is shared by all clients of a cluster. Each attribute is read and written separately.
 *
 * <pre>{@code
 * interface Settings {
 *     int workers();
 *     void workers(int count);
 * }
 *
 * Settings settings = client.namespace("settings").as(Settings.class);
 * settings.workers(8);
 * }</pre>
 *
 * <p>An attribute can have any value that the client's codec supports, including null and references to shared objects.
 * Its name has 1 to 512 bytes of UTF-8 and does not begin with an underscore; other names cause an {@link
 * IllegalArgumentException}. A method that reads or deletes an attribute that does not exist throws {@link
 * NoSuchElementException}.
 *
 * <p>Two instances for the same namespace are equal. Compare the results of {@link #asMap} to compare contents. An
 * attribute that cannot be decoded causes a {@link io.holdfast.client.errors.DecodingException}, which contains the
 * encoded value. No method that throws it has changed anything.
 *
 * <p>{@code toString} reads all attributes and prints them as Python does: {@code Namespace(a=1, b='x')}.
 *
 * <p>Memory consistency effects: actions in a thread before it writes an attribute <i>happen-before</i> actions in
 * another thread after it reads the written value.
 */
public interface SharedNamespace extends SharedObject, Guardable<SharedNamespace> {
    /**
     * Returns the value of an attribute.
     *
     * @throws NoSuchElementException if the attribute does not exist
     */
    @Nullable
    Object get(String name);

    /** Returns the value of an attribute like {@link #get(String)}, without blocking. */
    CompletableFuture<@Nullable Object> getAsync(String name);

    /**
     * Returns the value of an attribute as the given type.
     *
     * @throws NoSuchElementException if the attribute does not exist
     * @throws io.holdfast.client.errors.DecodingException if the value has another type
     */
    <T> @Nullable T get(String name, Class<T> type);

    /** Returns the value of an attribute like {@link #get(String, Class)}, without blocking. */
    <T> CompletableFuture<@Nullable T> getAsync(String name, Class<T> type);

    /** Returns whether the attribute exists. */
    boolean contains(String name);

    /** Returns whether the attribute exists, without blocking. */
    CompletableFuture<Boolean> containsAsync(String name);

    /**
     * Sets an attribute, and creates it if it does not exist.
     *
     * @throws IllegalArgumentException if the codec does not support the value, or the value is too large
     */
    void set(String name, @Nullable Object value);

    /** Sets an attribute like {@link #set}, without blocking. */
    CompletableFuture<@Nullable Void> setAsync(String name, @Nullable Object value);

    /**
     * Deletes an attribute.
     *
     * @throws NoSuchElementException if the attribute does not exist
     */
    void delete(String name);

    /** Deletes an attribute like {@link #delete}, without blocking. */
    CompletableFuture<@Nullable Void> deleteAsync(String name);

    /** Returns the names of all attributes at one point in time, in the order of their UTF-8 bytes. */
    List<String> names();

    /** Returns the names of all attributes, without blocking; see {@link #asMapAsync}. */
    CompletableFuture<List<String>> namesAsync();

    /** Returns a copy of all attributes at one point in time, ordered by name. The caller may modify it. */
    Map<String, @Nullable Object> asMap();

    /**
     * Returns a copy of all attributes like {@link #asMap}, without blocking.
     *
     * <p>If there are more than 1,000 attributes, this occupies a thread of the client's callback executor until all
     * are read.
     */
    CompletableFuture<Map<String, @Nullable Object>> asMapAsync();

    /**
     * Returns an implementation of the interface whose methods read and write the attributes of this namespace.
     *
     * <table>
     *   <caption>Methods of the interface</caption>
     *   <tr><th>method</th><th>effect</th></tr>
     *   <tr><td>{@code T x()}, {@code T getX()}, {@code boolean isX()}</td><td>returns the attribute {@code
     *       x}</td></tr>
     *   <tr><td>{@code void x(T)}, {@code void setX(T)}</td><td>sets the attribute {@code x}</td></tr>
     *   <tr><td>default methods</td><td>run with the returned object as {@code this}</td></tr>
     * </table>
     *
     * <p>{@link Codec} lists the supported types. A method that returns a primitive type throws {@link
     * io.holdfast.client.errors.DecodingException} if the attribute is null. Two implementations of one interface are
     * equal if they belong to the same namespace.
     *
     * @param type a public interface, or one that is accessible to this library
     * @throws IllegalArgumentException if a method has none of these forms, or no codec supports its type; the message
     *     names the method
     */
    <T> T as(Class<T> type);

    @Override
    NamespaceInfo inspect();

    /** Returns the steps of transactions for this namespace. Does not block. */
    default NamespaceSteps step() {
        throw new UnsupportedOperationException(getClass().getName() + " has no steps of transactions.");
    }
}
