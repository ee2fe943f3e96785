<?php
// Installs the site, migrates its database and follows its address. Reads the admin's password from stdin.
define('WP_INSTALLING', true);
$_SERVER['HTTP_HOST'] = 'localhost';
$GLOBALS['wp_filter']['pre_wp_mail'][1][] = ['function' => fn() => true, 'accepted_args' => 0];
// wp_die() ends with status 0, and Apache would then offer the installer to anybody.
register_shutdown_function(fn() => defined('CLOUDY_DONE') || exit(1));
require '/var/www/html/wp-load.php';
require_once ABSPATH . 'wp-admin/includes/upgrade.php';

function cloudy_reset_admin($login, $password, $email)
{
    $user = get_user_by('login', $login);
    $fields = ['user_pass' => $password, 'role' => 'administrator'] + ($email ? ['user_email' => $email] : []);
    $result = $user ? wp_update_user(['ID' => $user->ID] + $fields) : wp_insert_user(['user_login' => $login] + $fields);
    is_wp_error($result) && exit($result->get_error_message());
    echo "$login can sign in with the password that Cloudy shows.\n";
}

/** Links and pictures in posts hold the address at which they were written. */
function cloudy_follow_address($urls)
{
    global $wpdb;
    $before = get_option('cloudy_urls', []);
    $stored = $wpdb->get_var("SELECT option_value FROM $wpdb->options WHERE option_name = 'home'");
    $old = array_diff($before, $urls);
    if (in_array($stored, [...$before, ...$urls], true) || preg_match('~^\w+://([0-9.]+|.*\.internal)(:\d+)?$~', $stored)) {
        $old[] = $stored;
        $wpdb->query($wpdb->prepare("UPDATE $wpdb->options SET option_value = %s WHERE option_name IN ('home', 'siteurl')", $urls[0]));
    } else {
        // The owner serves it under a name that the node does not know.
        file_put_contents('/tmp/own-url', $stored);
    }
    foreach (array_diff($old, [$urls[0]]) as $url) {
        $wpdb->query($wpdb->prepare("UPDATE $wpdb->posts SET post_content = REPLACE(post_content, %s, %s)", "$url/", "$urls[0]/"));
    }
    update_option('cloudy_urls', $urls);
}

// WordPress compares passwords with slashes added.
$password = wp_slash(rtrim(stream_get_contents(STDIN), "\r\n"));
if ($argv[1] === 'reset-admin') {
    cloudy_reset_admin(getenv('ADMIN_USER'), $password, getenv('ADMIN_EMAIL'));
} else {
    if (!is_blog_installed()) {
        $email = getenv('ADMIN_EMAIL') ?: getenv('CLOUDY_MAIL_FROM') ?: 'admin@site.invalid';
        wp_install(getenv('APP_NAME'), getenv('ADMIN_USER'), $email, true, '', $password);
        update_option('timezone_string', getenv('TZ'));
    }
    wp_upgrade();
    cloudy_follow_address(explode(',', getenv('CLOUDY_URLS')));
}
define('CLOUDY_DONE', true);
