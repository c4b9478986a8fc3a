// SPDX-License-Identifier: Apache-2.0
/** A client for applications of Spring Boot 3.5 and 4, from the properties {@code holdfast.*}. */
@NullMarked
package io.holdfast.spring.boot;

import org.jspecify.annotations.NullMarked;
