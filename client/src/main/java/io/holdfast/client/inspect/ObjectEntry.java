// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.inspect;

/**
 * An entry in the list of all names.
 *
 * @param name the name
 * @param id the id of the object with this name
 * @param kind the kind of the object
 */
@SuppressWarnings("deprecation") // programs that use the former type still compile
public record ObjectEntry(String name, long id, ObjectKind kind) implements NamedObject {}
