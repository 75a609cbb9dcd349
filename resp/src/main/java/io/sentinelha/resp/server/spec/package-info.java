/** Command metadata: flags, ACL categories and key specifications. */
@NullMarked
package io.sentinelha.resp.server.spec;

import org.jspecify.annotations.NullMarked;
