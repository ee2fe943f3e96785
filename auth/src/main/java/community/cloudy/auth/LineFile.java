package community.cloudy.auth;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.base.state.StateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * A private file of one record a line, which a person can read: fields between colons, {@code #}
 * before remarks. {@code %}, {@code :}, {@code #} and control characters in a field are written
 * {@code %HH}.
 */
final class LineFile {
  private static final int MAX_BYTES = 4 << 20;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  private final Path path;
  private final StateFile<String> file;
  private final Message what;
  private final String header;
  private final int fields;
  private final int more;
  private final int maxBytes;

  /**
   * Names a file.
   *
   * @param what its content, for messages: {@code the local users}
   * @param header a remark on its first line
   * @param fields how many fields a line has
   */
  LineFile(Path path, Message what, String header, int fields) {
    this(path, what, header, fields, 0);
  }

  /**
   * Names a file of which there are older ones with shorter lines.
   *
   * @param more how many fields may follow those that every line has
   */
  LineFile(Path path, Message what, String header, int fields, int more) {
    this(path, what, header, fields, more, MAX_BYTES);
  }

  /** Names a file with a size limit of its own. */
  LineFile(Path path, Message what, String header, int fields, int more, int maxBytes) {
    this.maxBytes = maxBytes;
    this.path = path;
    file = StateFile.text(path, maxBytes);
    this.what = what;
    this.header = header;
    this.fields = fields;
    this.more = more;
  }

  boolean exists() {
    return file.exists();
  }

  /** Reads the records; none if there is no file or it is closed. */
  List<List<String>> read() {
    try {
      return file.isClosed() ? List.of() : file.read(this::records);
    } catch (IOException e) {
      throw failed(Message.of("action-read"), e).inFile(path);
    }
  }

  private List<List<String>> records(String text) {
    List<List<String>> records = new ArrayList<>();
    int number = 0;
    for (String line : text.split("\n", -1)) {
      number++;
      if (!line.isBlank() && !line.startsWith("#")) {
        records.add(record(line, number));
      }
    }
    return records;
  }

  /** Replaces the whole file. */
  void write(List<List<String>> records) {
    StringBuilder text = new StringBuilder("# ").append(header).append('\n');
    for (List<String> record : records) {
      for (int i = 0; i < record.size(); i++) {
        text.append(i == 0 ? "" : ":").append(escaped(record.get(i)));
      }
      text.append('\n');
    }
    byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
    if (bytes.length > maxBytes) {
      throw failed(
          Message.of("action-write"),
          new IOException("it would have more than " + maxBytes + " bytes"));
    }
    try {
      file.write(text.toString());
    } catch (IOException e) {
      throw failed(Message.of("action-write"), e);
    }
  }

  /** Deletes the file, if there is one. */
  void delete() {
    try {
      Files.deleteIfExists(path);
    } catch (IOException e) {
      throw failed(Message.of("action-delete"), e);
    }
  }

  /** Returns {@code time} as ISO 8601 has it without colons, to the second. */
  static String text(Instant time) {
    return TIME.format(time);
  }

  /** Reads what {@link #text} wrote. */
  Instant time(String text) {
    try {
      return TIME.parse(text, Instant::from);
    } catch (DateTimeParseException e) {
      throw damaged(Message.of("not-a-time", text));
    }
  }

  /** Reads the same of a field that may be empty. */
  Optional<Instant> timeIfAny(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(time(text));
  }

  /** Reads a role's word. */
  Role role(String word) {
    try {
      return Role.parse(word);
    } catch (IllegalArgumentException e) {
      throw damaged(Message.of("not-a-role", word));
    }
  }

  /** Returns the failure to understand what stands there. */
  AuthException damaged(Message reason) {
    return new AuthException(
            RefusedException.Code.STORAGE, Message.of("line-file-damaged", what, path, reason))
        .inFile(path);
  }

  private List<String> record(String line, int number) {
    String[] parts = line.split(":", -1);
    if (parts.length < fields || parts.length > fields + more) {
      throw damaged(Message.of("line-field-count", number, parts.length, fields));
    }
    List<String> record = new ArrayList<>();
    for (String part : parts) {
      record.add(unescaped(part, number));
    }
    return record;
  }

  private static String escaped(String field) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < field.length(); i++) {
      char c = field.charAt(i);
      if (c < ' ' || c == 0x7f || c == '%' || c == ':' || c == '#') {
        text.append("%%%02X".formatted((int) c));
      } else {
        text.append(c);
      }
    }
    return text.toString();
  }

  private String unescaped(String field, int number) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < field.length(); i++) {
      if (field.charAt(i) != '%') {
        text.append(field.charAt(i));
        continue;
      }
      if (i + 2 >= field.length()
          || !HexFormat.isHexDigit(field.charAt(i + 1))
          || !HexFormat.isHexDigit(field.charAt(i + 2))) {
        throw damaged(Message.of("line-bad-escape", number));
      }
      text.append((char) HexFormat.fromHexDigits(field, i + 1, i + 3));
      i += 2;
    }
    return text.toString();
  }

  private AuthException failed(Message verb, IOException e) {
    return new AuthException(
        RefusedException.Code.STORAGE,
        Message.of("line-file-failed", verb, what, path, e.toString()),
        e);
  }
}
