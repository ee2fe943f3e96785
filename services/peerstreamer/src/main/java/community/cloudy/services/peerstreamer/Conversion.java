package community.cloudy.services.peerstreamer;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.base.Mappers;
import community.cloudy.base.Message;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.StreamSupport;

/**
 * What becomes of a source so that every browser shows it: H.264 with AAC is handed on as it is.
 *
 * @param picture whether the picture is made anew
 * @param sound whether the sound is
 * @param why for people; empty if neither is
 * @param untimed whether its pictures come without timestamps, as from an MJPEG camera
 */
record Conversion(boolean picture, boolean sound, String why, boolean untimed) {
  Conversion(boolean picture, boolean sound, String why) {
    this(picture, sound, why, false);
  }

  /** Everybody knows it, or nobody could look. */
  static final Conversion NONE = new Conversion(false, false, "");

  /** A camera gives pictures that nobody has compressed. */
  static final Conversion OF_DEVICE =
      new Conversion(true, false, Message.of("source-is-camera").toString());

  /** A probe would use up an encoder's connection, and converting any sound costs little. */
  static final Conversion OF_ENCODER =
      new Conversion(false, true, Message.of("encoder-sound-unknown").toString());

  /** What {@link #of} wants to know, in the words of ffprobe. */
  static final String ENTRIES =
      "stream=codec_type,codec_name,pix_fmt,bit_rate,avg_frame_rate:stream_disposition=attached_pic"
          + ":stream_side_data=rotation:format=bit_rate";

  private static final ObjectMapper JSON = Mappers.STRICT;
  private static final Set<String> COLOURS = Set.of("yuv420p", "yuvj420p");

  /** How much of what a channel may carry is the picture; the rest is sound and packets. */
  private static final int PICTURE_PERCENT = 80;

  private static final int MAX_WIDTH = 1280;

  /** Judges what a browser records by its type, such as {@code video/webm;codecs=h264,opus}. */
  static Conversion ofBrowser(String type) {
    boolean picture = !type.matches(".*(h264|avc1).*");
    boolean sound = !type.contains("mp4a");
    return new Conversion(
        picture, sound, picture || sound ? Message.of("browser-records", type).toString() : "");
  }

  /**
   * Judges a source.
   *
   * @param json what ffprobe has said of it
   * @param errors what it has complained of
   * @param kbit that the channel may carry
   * @throws ServiceException if there is nothing to look at
   */
  static Conversion of(String json, String errors, int kbit) {
    JsonNode told = read(json);
    List<JsonNode> streams =
        StreamSupport.stream(told.path("streams").spliterator(), false)
            .filter(one -> one.path("disposition").path("attached_pic").asInt() == 0)
            .toList();
    List<JsonNode> pictures = ofType(streams, "video");
    List<JsonNode> sounds = ofType(streams, "audio");
    if (pictures.isEmpty()) {
      throw new ServiceException(
          Code.INVALID,
          sounds.isEmpty()
              ? errors.isBlank()
                  ? Message.of("source-gives-nothing")
                  : Message.of("source-has-no-video", ": " + last(errors))
              : Message.of("source-is-audio"));
    }
    List<String> why = new ArrayList<>();
    look(pictures.get(0), told.path("format").path("bit_rate").asInt() / 1000, kbit, why);
    boolean picture = !why.isEmpty();
    boolean sound = !sounds.isEmpty() && !sounds.get(0).path("codec_name").asText().equals("aac");
    if (sound) {
      why.add(
          Message.of("its-sound-is", sounds.get(0).path("codec_name").asText("unknown"))
              .toString());
    }
    boolean untimed =
        pictures.get(0).path("codec_name").asText().equals("mjpeg")
            && pictures.get(0).path("avg_frame_rate").asText().equals("0/0");
    return new Conversion(picture, sound, String.join(", ", why), untimed);
  }

  private static void look(JsonNode picture, int hasKbit, int mayKbit, List<String> why) {
    String codec = picture.path("codec_name").asText("unknown");
    String colours = picture.path("pix_fmt").asText();
    if (!codec.equals("h264")) {
      why.add(Message.of("its-picture-is", codec).toString());
    } else if (!colours.isEmpty() && !COLOURS.contains(colours)) {
      why.add("its colours are " + colours);
    }
    for (JsonNode data : picture.path("side_data_list")) {
      if (data.path("rotation").asInt() != 0) {
        why.add(Message.of("its-picture-is-turned").toString());
      }
    }
    if (hasKbit > mayKbit) {
      why.add(Message.of("has-more-kbit", hasKbit, mayKbit).toString());
    }
  }

  private static JsonNode read(String json) {
    try {
      return JSON.readTree(json);
    } catch (JsonProcessingException e) {
      throw new ServiceException(Code.FAILED, Message.of("source-not-probed"), e);
    }
  }

  private static List<JsonNode> ofType(List<JsonNode> streams, String type) {
    return streams.stream().filter(one -> one.path("codec_type").asText().equals(type)).toList();
  }

  private static String last(String errors) {
    return errors.lines().reduce("", (first, second) -> second);
  }

  boolean isNone() {
    return !picture && !sound;
  }

  /** Returns the words that tell ffmpeg. */
  List<String> codecs(int kbit) {
    if (isNone()) {
      return List.of("-c", "copy");
    }
    List<String> words = new ArrayList<>();
    if (picture) {
      String rate = kbit * PICTURE_PERCENT / 100 + "k";
      words.addAll(List.of("-c:v", "libx264", "-preset", "veryfast", "-pix_fmt", "yuv420p"));
      words.addAll(List.of("-vf", "scale=trunc(min(%d\\,iw)/2)*2:-2".formatted(MAX_WIDTH)));
      words.addAll(List.of("-force_key_frames", "expr:gte(t,n_forced*2)"));
      words.addAll(List.of("-b:v", rate, "-maxrate", rate, "-bufsize", rate));
    } else {
      words.addAll(List.of("-c:v", "copy"));
    }
    words.addAll(
        sound ? List.of("-c:a", "aac", "-b:a", "96k", "-ac", "2") : List.of("-c:a", "copy"));
    return words;
  }
}
