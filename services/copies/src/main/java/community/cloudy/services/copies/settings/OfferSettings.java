package community.cloudy.services.copies.settings;

import community.cloudy.services.spi.settings.Setting;
import community.cloudy.services.spi.settings.Size;
import community.cloudy.services.spi.settings.Times;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What a person can set of the room that neighbours get. */
public record OfferSettings(
    @Setting(
            value = "Disk space for neighbours' backups, such as 40g; none if empty",
            ca = "Espai per a còpies dels veïns, com 40g; sense això no s'ofereix res",
            es = "Espacio para copias de los vecinos, como 40g; sin esto no se ofrece nada")
        Optional<Size> room,
    @Setting(
            value = "Folder for neighbours' backups; in the state folder if empty",
            ca = "Carpeta on es guarden; si no s'escriu res, una del node",
            es = "Carpeta donde se guardan; si no se escribe nada, una del nodo")
        Optional<Path> folder,
    @Setting(
            value = "TCP port for neighbours' uploads and downloads",
            ca = "Port on els veïns les porten i les recullen",
            es = "Puerto en el que los vecinos las traen y las recogen",
            fallback = "7047",
            min = 1,
            max = 65535)
        int port,
    @Setting(
            value = "Hours when neighbours may upload, such as 22:00-07:00; always if empty",
            ca = "Hores en què els veïns les poden portar, com 22:00-07:00; sempre si no n'hi ha",
            es = "Horas en que los vecinos pueden traerlas, como 22:00-07:00; siempre si no hay")
        List<Times> hours,
    @Setting(
            value = "Upload limit per second for all neighbours together, such as 500k",
            ca = "Màxim que tots els veïns junts poden portar per segon, com 500k",
            es = "Máximo que todos los vecinos juntos pueden traer por segundo, como 500k")
        Optional<Size> rate) {}
