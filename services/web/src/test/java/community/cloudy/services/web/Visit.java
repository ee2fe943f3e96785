package community.cloudy.services.web;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A browser of a test: curl with cookies of its own, which trusts the certificate of the bed. */
record Visit(Bed bed, Path folder, String name) {
  static final String DOMAIN = "cloud.example.org";
  private static final Pattern FORM = Pattern.compile("name=\"form\" value=\"([^\"]+)\"");
  private static final Pattern TO = Pattern.compile("name=\"to\" value=\"([^\"]*)\"");

  /** Makes the certificate; returns the settings with it. */
  static String settings(Path folder) throws Exception {
    String make =
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 90"
            + " -subj /CN=given -addext 'subjectAltName=DNS:*.%1$s,DNS:%1$s' -keyout k.pem -out"
            + " c.pem";
    new ProcessBuilder("bash", "-c", make.formatted(DOMAIN))
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
    return "'domain': '%1$s', 'certificates': [{'certificate': '%2$s/c.pem', 'key': '%2$s/k.pem'}]"
        .formatted(DOMAIN, folder);
  }

  /** Returns the address of a site, or of the node itself if {@code label} is empty. */
  String url(String label, String path) {
    String host = label.isEmpty() ? DOMAIN : label + "." + DOMAIN;
    return "https://" + host + ":" + bed.secure + path;
  }

  /** Opens an address as a page, and goes where it leads; returns headers and content of all. */
  String open(String url, String... more) throws Exception {
    List<String> all = new ArrayList<>(List.of("-L", "--max-redirs", "8"));
    all.addAll(List.of(more));
    return once(url, all.toArray(String[]::new));
  }

  /** Opens an address, and does not go where it leads. */
  String once(String url, String... more) throws Exception {
    String jar = folder.resolve(name + ".cookies").toString();
    List<String> all = new ArrayList<>(List.of("-i", "--cacert", folder + "/c.pem"));
    all.addAll(List.of("-b", jar, "-c", jar, "-H", "Accept: text/html"));
    all.addAll(List.of(more));
    all.add(url);
    return bed.curl(all.toArray(String[]::new));
  }

  /** Fills in the login that {@code page} shows. */
  String logIn(String page, String login, String password) throws Exception {
    return logInAt(DOMAIN, page, login, password);
  }

  String logInAt(String host, String page, String login, String password) throws Exception {
    return open(
        "https://" + host + ":" + bed.secure + "/.cloudy/login",
        "--data-urlencode",
        "to=" + found(TO, page).replace("&amp;", "&"),
        "--data-urlencode",
        "form=" + found(FORM, page),
        "--data-urlencode",
        "login=" + login,
        "--data-urlencode",
        "password=" + password);
  }

  /** Returns the last line of a header in what was answered. */
  static String header(String name, String answer) {
    return found(Pattern.compile("(?im)^" + name + ": (.*?)\r?$"), answer);
  }

  /** Returns a cookie that this browser has. */
  String cookie(String cookie) throws Exception {
    return found(
        Pattern.compile("\t" + cookie + "\t([^\t\n]+)"),
        Files.readString(folder.resolve(name + ".cookies")));
  }

  static String found(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    String last = "";
    while (matcher.find()) {
      last = matcher.group(1);
    }
    return last;
  }
}
