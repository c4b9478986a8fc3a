// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.object;

import io.holdfast.client.inspect.ObjectInfo;

/**
 * An object that is stored in the cluster and shared by all its clients.
 *
 * <p>Instances are obtained from {@link io.holdfast.client.HoldfastClient}. An instance is a small handle without a
 * copy of the object's state, and many instances may refer to the same object. Every kind of shared object is an
 * interface, so that a unit test can replace it without a cluster.
 *
 * <p>The following applies to all kinds unless a method says otherwise:
 *
 * <ul>
 *   <li><b>Thread safety.</b> All methods are safe for use by multiple threads.
 *   <li><b>Blocking.</b> A method blocks until the leader of the cluster has answered. The variant with the suffix
 *       {@code Async} does not block. Its future has the result that the method returns, and fails with the exceptions
 *       that the method throws.
 *   <li><b>Exactly once.</b> A command takes effect once, even if a node or a connection fails while it is under way.
 *       After {@link io.holdfast.client.errors.SessionLostException}, a command may or may not have taken effect.
 *   <li><b>Reads are linearizable</b>, except for methods whose name contains {@code stale}.
 *   <li><b>Memory consistency effects.</b> Actions in a thread before it changes an object <i>happen-before</i> actions
 *       in any thread after it has seen that change.
 *   <li><b>Deleted objects.</b> All methods throw {@link io.holdfast.client.errors.ObjectDeletedException} after the
 *       object was deleted.
 * </ul>
 *
 * <p>Two instances are equal if they refer to the same object, even if they belong to different clients. A list or a
 * dict is also equal to a collection with the same contents, as {@link java.util.List} and {@link java.util.Map}
 * require.
 */
@SuppressWarnings("deprecation") // programs that use the former type still compile
public interface SharedObject extends io.holdfast.client.SharedObject {
    /** Returns the id of the object. The cluster never uses it for another object. */
    @Override
    long id();

    /**
     * Returns the id of the cluster that holds the object, or an empty string if the cluster was created by a release
     * without cluster ids.
     *
     * <p>A cluster that is created again from empty data folders has another id. The same object id refers to another
     * object there.
     */
    String clusterId();

    /**
     * Returns the name by which the object was opened, or an empty string if it has none. See {@link
     * io.holdfast.client.HoldfastClient#drop} for the lifetime of an object without a name.
     */
    @Override
    String name();

    /**
     * Returns the current state of the object, its owners and its waiters.
     *
     * @throws io.holdfast.client.errors.ObjectDeletedException if the object was deleted
     */
    @Override
    ObjectInfo inspect();
}
