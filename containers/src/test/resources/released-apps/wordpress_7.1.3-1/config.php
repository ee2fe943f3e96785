<?php
// Read by wp-config.php: the site's address and mail server are the node's, whatever the database says.
(function () {
    $urls = explode(',', getenv('CLOUDY_URLS'));
    $own = is_file('/tmp/own-url') ? [file_get_contents('/tmp/own-url')] : [];
    $asked = (empty($_SERVER['HTTPS']) ? 'http://' : 'https://') . ($_SERVER['HTTP_HOST'] ?? '');
    $url = in_array($asked, [...$urls, ...$own], true) ? $asked : $urls[0];
    defined('WP_HOME') || define('WP_HOME', $url);
    defined('WP_SITEURL') || define('WP_SITEURL', $url);
    // start.sh runs the schedule. A page view would take its lock, and then fail at the node's login.
    defined('DISABLE_WP_CRON') || define('DISABLE_WP_CRON', true);

    // add_filter() does not exist yet. Plugins come later, so their settings win.
    $hook = fn($name, $function) => $GLOBALS['wp_filter'][$name][1][] = ['function' => $function, 'accepted_args' => 1];
    $hook('http_request_args', fn($args) => ['sslcertificates' => '/etc/ssl/certs/ca-certificates.crt'] + $args);
    if (getenv('CLOUDY_SMTP_HOST')) {
        $hook('wp_mail_from', fn() => getenv('CLOUDY_MAIL_FROM'));
        $hook('phpmailer_init', function ($mailer) {
            $mailer->isSMTP();
            $mailer->Host = getenv('CLOUDY_SMTP_HOST');
            $mailer->Port = (int) getenv('CLOUDY_SMTP_PORT');
        });
    }
})();
