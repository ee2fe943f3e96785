package community.cloudy.services.spi.cli;

import community.cloudy.settings.Identifiers;
import community.cloudy.settings.TextFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Asks a person, a line a question; an empty line takes what is offered. An answer that its reading
 * refuses with {@link CliException} is asked for again. Where nobody could answer again, as the
 * next line is for the next question, that is the end, and names the option.
 */
public final class Questions {
  private static final int MOST = 1024;

  private final InputStream in;
  private final PrintWriter out;
  private final boolean silent;
  private final boolean asksAgain;

  /** Asks nothing where {@code silent}: what is offered is taken. */
  public Questions(Terminal cloudy, boolean silent) {
    this(
        cloudy.in(),
        cloudy.wantsJson() ? cloudy.err() : cloudy.out(),
        silent,
        cloudy.in() == System.in && Optional.ofNullable(System.console()).isPresent());
  }

  Questions(InputStream in, PrintWriter out, boolean silent, boolean asksAgain) {
    this.in = in;
    this.out = out;
    this.silent = silent;
    this.asksAgain = asksAgain;
  }

  /** Returns what {@code reading} makes of what {@code option} said already, or of an answer. */
  public <T> T text(
      String option,
      Optional<String> said,
      String question,
      String offered,
      Function<String, T> reading) {
    while (true) {
      String text = said.orElseGet(() -> silent ? offered : answer(question, offered));
      try {
        return reading.apply(clean(text));
      } catch (CliException e) {
        if (said.isPresent() || silent || !asksAgain) {
          throw new CliException(e.exitCode(), option + ": " + e.getMessage());
        }
        out.println(e.getMessage());
      }
    }
  }

  /** Does the same with words that have blanks or commas between; {@code none} is no word. */
  public List<String> list(
      String option, List<String> said, String question, UnaryOperator<List<String>> reading) {
    return text(
        option,
        said.isEmpty() ? Optional.empty() : Optional.of(String.join(",", said)),
        question,
        "",
        text -> reading.apply(items(text)));
  }

  /** Splits an answer that lists several; {@code none} lists nothing. */
  public static List<String> items(String text) {
    return Stream.of(text.split("[\\s,;]+"))
        .filter(word -> !word.isEmpty() && !word.equalsIgnoreCase("none"))
        .toList();
  }

  /** Tells whether a person is at a terminal. */
  public boolean isInteractive() {
    return asksAgain;
  }

  /** Asks for a yes or a no, for which {@code option} may stand. */
  public boolean agree(String option, String question, boolean offered) {
    return text(
        option,
        Optional.empty(),
        question + (offered ? " (Y/n)" : " (y/N)"),
        "",
        text ->
            switch (Identifiers.plain(text).toLowerCase(Locale.ROOT)) {
              case "" -> offered;
              case "y", "yes", "s", "si" -> true;
              case "n", "no" -> false;
              default -> throw new CliException(Terminal.WRONG_USE, "Answer yes or no.");
            });
  }

  private String answer(String question, String offered) {
    out.print(question + (offered.isEmpty() ? "" : " [" + offered + "]") + ": ");
    out.flush();
    try {
      String line = clean(TextFile.text(line()));
      return line.isEmpty() ? offered : line;
    } catch (IllegalArgumentException e) {
      throw new CliException(
          Terminal.WRONG_USE, "Could not read the answer: " + e.getMessage() + ".");
    } catch (IOException e) {
      throw new CliException(Terminal.FAILED, "Could not read the answer: " + e.getMessage() + ".");
    }
  }

  private byte[] line() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    int next = in.read();
    if (next < 0) {
      throw new CliException(
          Terminal.WRONG_USE, "No answer was given. In a script, use --yes and the options.");
    }
    for (; next >= 0 && next != '\n'; next = in.read()) {
      line.write(next);
      if (line.size() > MOST) {
        throw new CliException(Terminal.WRONG_USE, "That answer is too long.");
      }
    }
    return line.toByteArray();
  }

  /** Drops what is around a text, also what nobody sees; an accent is one with its letter. */
  private static String clean(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFC)
        .replaceAll("^[\\s\\p{Z}\\p{Cf}]+|[\\s\\p{Z}\\p{Cf}]+$", "");
  }
}
