/**
 * What operators are shown of a supervisor: findings, their codes and remedies, and the reports
 * that hold them. The checks that produce findings are in the packages below this one.
 */
@NullMarked
package io.sentinelha.core.status;

import org.jspecify.annotations.NullMarked;
