/** Redis access control lists: users, passwords, permission rules, the ACL file and ACL LOG. */
@NullMarked
package io.sentinelha.resp.acl;

import org.jspecify.annotations.NullMarked;
