// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a method of a bean under the reentrant lock of one key of a {@link io.holdfast.client.lock.SharedLockTable}.
 *
 * <pre>
 * &#64;WithLock(table = "orders", key = "#order.id", timeout = "5s")
 * &#64;Transactional
 * public void pay(Order order) { ... }
 * </pre>
 *
 * <p>The call blocks until it has the lock, or throws {@link LockNotAcquiredException}. The lock is released after the
 * method and its transaction have ended, also if that is the transaction of a caller. If the hold is lost, a commit
 * rolls back with {@link io.holdfast.client.errors.LeaseLostException}. A method without a transaction throws that
 * exception after it has run. {@link CurrentLock} has the fencing token.
 *
 * <p>A private, static, final or asynchronous method stops the start of the application. As with other annotations of
 * Spring, <b>a call through {@code this} bypasses the proxy, and takes no lock</b>.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface WithLock {
    /** Name of the lock table, which the first call creates. It may contain <code>${placeholders}</code>. */
    String table();

    /**
     * Expression in SpEL for the key, such as {@code #order.id} or {@code #p0 + '/' + #p1}. By default, all calls have
     * the same key.
     *
     * <p>The result, and each part that is joined to a text, must be a text, number, boolean, enum, UUID, instant, or
     * local date or time. The text of other objects may differ between processes. For them, and for a null result, the
     * call throws {@link IllegalArgumentException}. The key has 1 to 512 bytes of UTF-8.
     */
    String key() default "'default'";

    /**
     * Maximum time to wait for other holders, such as {@code 500ms}, or a placeholder. A number without a unit means
     * seconds, and 0 does not wait. A client without a session may first wait for one, up to its connect timeout.
     */
    String timeout() default "30s";

    /** Time after which the cluster ends the hold, in the format of {@link #timeout}. By default there is none. */
    String lease() default "";
}
