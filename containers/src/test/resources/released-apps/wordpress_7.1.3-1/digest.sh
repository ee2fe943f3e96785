#!/bin/bash
# Prints a hash of the database, without what WordPress writes when people only log in and read.
set -euo pipefail
export MYSQL_PWD=$MARIADB_PASSWORD
dump() { mariadb-dump --user=wordpress --compact --no-create-info --order-by-primary wordpress "$@"; }

{
  dump --ignore-table=wordpress.wp_{options,posts,postmeta,usermeta}
  dump wp_posts --where="post_status != 'auto-draft'"
  dump wp_postmeta --where="meta_key not in ('_edit_lock', '_pingme', '_encloseme')"
  dump wp_usermeta --where="meta_key not in ('session_tokens', 'community-events-location',
    'wp_dashboard_quick_press_last_post_id')"
  # Without ids, which the transients in between use up.
  mariadb --user=wordpress wordpress --execute="select option_name, option_value from wp_options
    where option_name not regexp '^(_site)?_transient_|^(auth|secure_auth|logged_in|nonce)_(key|salt)$'
    and option_name not in ('cron', 'cloudy_urls', 'auto_updater.lock', 'can_compress_scripts',
      'finished_updating_comment_type', 'https_detection_errors', 'recovery_keys')
    order by option_name"
} | sha256sum
