// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.inspect;

/**
 * Identity of a shared object.
 *
 * @param id the id of the object, which is never used for another one
 * @param name the name of the object; empty if it has none or the name was deleted
 * @param kind the kind of the object
 * @param createdRevision the revision that created the object
 */
@SuppressWarnings("deprecation") // programs that keep an identity in an ObjectInfo still compile
public record ObjectIdentity(long id, String name, ObjectKind kind, long createdRevision) implements ObjectInfo {
    /** @deprecated Use this identity itself. */
    @Deprecated
    @Override
    @SuppressWarnings("InlineMeSuggester") // the annotation is not a dependency of the client
    public ObjectIdentity object() {
        return this;
    }
}
