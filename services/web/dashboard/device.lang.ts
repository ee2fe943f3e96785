import { texts } from 'cloudy/i18n';

export const device = texts(
  {
    https: 'Names and HTTPS',
    httpsHow:
      'Gives each app a name and an encrypted connection. This page stays at its present address.',
    turnOn: 'Turn on names',
    root: 'Make the community’s root certificate',
    rootWhy:
      'Browsers trust the encrypted connection to your apps because of this certificate. You save it as a file, protected by a passphrase.',
    askToSign:
      'Ask whoever keeps the community’s root certificate to sign this box, on their Reverse proxy page.',
    toNames: 'Other options',
    works: 'Opens on this device',
    notHere: 'Does not open here',
    trying: 'Trying…',
    router: 'Your router',
    routerHow:
      'It does not know this name yet. Change one setting there, once for the whole home. Choose yours:',
    routerWorks: 'The DNS server that this box uses knows the name.',
    noDns: 'Your router needs a DNS server to ask, and this box’s is not answering.',
    toDns: 'DNS server',
    openWrt: 'Under Network → DHCP and DNS, add this to “DNS Forwards”:',
    openWrtRebind:
      'Add this to the “Domain whitelist” of the rebind protection, then press Save & Apply:',
    mikroTik: 'Paste this into the Terminal of WebFig or WinBox (RouterOS 7):',
    airOs:
      'Under Network → LAN Network Settings, turn off “DNS Proxy” and enter this as “Primary DNS”.',
    fritz:
      'Under Home Network → Network → Network Settings → IPv4, enter this as “Local DNS server”.',
    fritzRebind: 'Under Network Settings, add this to the exceptions of “DNS Rebind Protection”:',
    other: 'Another router',
    otherHow: 'In its DHCP settings, enter this as the DNS server.',
    depends:
      'Note the old value: while this box is off, the home then has no DNS. Reconnect to the wifi afterwards.',
    certificate: 'The community’s certificate',
    certificateHow: 'Each phone and computer installs it once.',
    privateDns:
      'This page keeps trying. Private DNS, a VPN or mobile data make a phone bypass the router.',
  },
  {
    https: 'Noms i HTTPS',
    httpsHow:
      'Dona a cada aplicació un nom i una connexió xifrada. Aquesta pàgina continua a la mateixa adreça.',
    turnOn: 'Activa els noms',
    root: 'Creeu el certificat arrel de la comunitat',
    rootWhy:
      'Gràcies a aquest certificat, els navegadors confien en la connexió xifrada amb les vostres aplicacions. El deseu com a fitxer, protegit amb una frase de pas.',
    askToSign:
      'Demaneu a qui guarda el certificat arrel de la comunitat que signi aquest equip des de la seva pàgina Proxy invers.',
    toNames: 'Altres opcions',
    works: 'S’obre en aquest dispositiu',
    notHere: 'Aquí no s’obre',
    trying: 'S’està provant…',
    router: 'El router',
    routerHow:
      'Encara no coneix aquest nom. Cal canviar-hi un paràmetre, un sol cop per a tota la casa. Trieu el vostre:',
    routerWorks: 'El servidor DNS que fa servir aquest equip coneix el nom.',
    noDns: 'El router necessita un servidor DNS a qui preguntar, i el d’aquest equip no respon.',
    toDns: 'Servidor DNS',
    openWrt: 'A Network → DHCP and DNS, afegiu això a «DNS Forwards»:',
    openWrtRebind:
      'Afegiu això a la «Domain whitelist» de la protecció contra rebind i premeu Save & Apply:',
    mikroTik: 'Enganxeu això al Terminal de WebFig o WinBox (RouterOS 7):',
    airOs: 'A Network → LAN Network Settings, desactiveu «DNS Proxy» i poseu això a «Primary DNS».',
    fritz: 'A Home Network → Network → Network Settings → IPv4, poseu això a «Local DNS server».',
    fritzRebind: 'A Network Settings, afegiu això a les excepcions de «DNS Rebind Protection»:',
    other: 'Un altre router',
    otherHow: 'A la configuració de DHCP, poseu això com a servidor DNS.',
    depends:
      'Apunteu el valor anterior: mentre aquest equip estigui apagat, la casa no tindrà DNS. Després torneu a connectar-vos a la wifi.',
    certificate: 'El certificat de la comunitat',
    certificateHow: 'Cada mòbil i cada ordinador l’instal·la un sol cop.',
    privateDns:
      'La pàgina ho continua provant. Amb DNS privat, una VPN o dades mòbils, el mòbil no passa pel router.',
  },
  {
    https: 'Nombres y HTTPS',
    httpsHow:
      'Da a cada aplicación un nombre y una conexión cifrada. Esta página sigue en la misma dirección.',
    turnOn: 'Activar los nombres',
    root: 'Cree el certificado raíz de la comunidad',
    rootWhy:
      'Gracias a este certificado, los navegadores confían en la conexión cifrada con sus aplicaciones. Se guarda como archivo, protegido con una frase de paso.',
    askToSign:
      'Pida a quien guarda el certificado raíz de la comunidad que firme este equipo desde su página Proxy inverso.',
    toNames: 'Otras opciones',
    works: 'Se abre en este dispositivo',
    notHere: 'Aquí no se abre',
    trying: 'Probando…',
    router: 'El router',
    routerHow:
      'Todavía no conoce este nombre. Hay que cambiar un ajuste, una sola vez para toda la casa. Elija el suyo:',
    routerWorks: 'El servidor DNS que usa este equipo conoce el nombre.',
    noDns: 'El router necesita un servidor DNS al que preguntar, y el de este equipo no responde.',
    toDns: 'Servidor DNS',
    openWrt: 'En Network → DHCP and DNS, añada esto a «DNS Forwards»:',
    openWrtRebind:
      'Añada esto a la «Domain whitelist» de la protección contra rebind y pulse Save & Apply:',
    mikroTik: 'Pegue esto en el Terminal de WebFig o WinBox (RouterOS 7):',
    airOs:
      'En Network → LAN Network Settings, desactive «DNS Proxy» y ponga esto en «Primary DNS».',
    fritz: 'En Red local → Red → Configuración de red → IPv4, ponga esto en «Servidor DNS local».',
    fritzRebind:
      'En Configuración de red, añada esto a las excepciones de la protección contra DNS rebind:',
    other: 'Otro router',
    otherHow: 'En la configuración de DHCP, ponga esto como servidor DNS.',
    depends:
      'Apunte el valor anterior: mientras este equipo esté apagado, la casa no tendrá DNS. Después vuelva a conectarse a la wifi.',
    certificate: 'El certificado de la comunidad',
    certificateHow: 'Cada móvil y cada ordenador lo instala una sola vez.',
    privateDns:
      'La página lo sigue intentando. Con DNS privado, una VPN o datos móviles, el móvil no pasa por el router.',
  },
);
