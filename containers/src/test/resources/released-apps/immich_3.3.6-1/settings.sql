-- Writes the node's values into Immich's settings. A login provider that the owner chose stays.
\getenv url CLOUDY_URL
\getenv issuer CLOUDY_OIDC_ISSUER
\getenv client CLOUDY_OIDC_CLIENT
\getenv secret CLOUDY_OIDC_SECRET
\getenv smtp CLOUDY_SMTP_HOST
\getenv port CLOUDY_SMTP_PORT
\getenv sender CLOUDY_MAIL_FROM

INSERT INTO system_metadata (key, value) VALUES ('system-config', '{}') ON CONFLICT DO NOTHING;

UPDATE system_metadata
SET value = jsonb_set(value, '{server}', coalesce(value -> 'server', '{}') || jsonb_build_object('externalDomain', :'url'))
WHERE key = 'system-config';

UPDATE system_metadata
SET value = jsonb_set(value, '{oauth}', coalesce(value -> 'oauth', '{"buttonText": "Cloudy"}') || jsonb_build_object(
  'enabled', :'issuer' <> '', 'issuerUrl', :'issuer', 'clientId', :'client', 'clientSecret', :'secret',
  'mobileOverrideEnabled', true, 'mobileRedirectUri', :'url' || '/api/oauth/mobile-redirect'))
WHERE key = 'system-config' AND coalesce(value #>> '{oauth,issuerUrl}', '') ~ '^$|/\.cloudy/';

UPDATE system_metadata
SET value = jsonb_set(value, '{notifications}', jsonb_build_object('smtp', jsonb_build_object(
  'enabled', true, 'from', :'sender', 'transport', jsonb_build_object('host', :'smtp', 'port', :port))))
WHERE key = 'system-config' AND :'smtp' <> '' AND value #>> '{notifications,smtp,transport,username}' IS NULL;
