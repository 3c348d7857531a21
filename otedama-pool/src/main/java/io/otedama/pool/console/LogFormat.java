package io.otedama.pool.console;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.OutputStreamAppender;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.impl.UnknownSerializer;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import net.logstash.logback.decorate.JsonFactoryDecorator;
import net.logstash.logback.encoder.LogstashEncoder;
import org.slf4j.Logger;
import picocli.CommandLine.TypeConversionException;

/**
 * The values of {@code --log-format}. In both formats an event takes one line (plus a stack trace in text), and input
 * from miners cannot forge another line.
 */
public enum LogFormat {
    /** Human-readable lines in the pattern of {@link LogSetup}. */
    TEXT,

    /** For log collectors: one JSON object per line, with key-value pairs as separate fields. */
    JSON;

    /** The name of the appender that {@link LogSetup} creates. */
    static final String APPENDER = "STDERR";

    /** Parses the option's value. Blank text, as from an empty environment variable, selects the default. */
    public static LogFormat ofOption(String text) {
        String name = text.isBlank() ? TEXT.name() : text.strip();
        for (LogFormat format : values()) {
            if (format.name().equalsIgnoreCase(name)) {
                return format;
            }
        }
        throw new TypeConversionException(
                "'" + text + "' is not a log format. Set --log-format or OTEDAMA_LOG_FORMAT to text or json");
    }

    /**
     * Applies this format to the appender. Does nothing if the appender is missing because the application has its own
     * logging configuration.
     */
    public void apply(LoggerContext context) {
        Appender<ILoggingEvent> existing =
                context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender(APPENDER);
        if (this == JSON && existing instanceof OutputStreamAppender<ILoggingEvent> appender) {
            LogstashEncoder encoder = new LogstashEncoder();
            encoder.setContext(context);
            encoder.setJsonFactoryDecorator(new TextValues());
            encoder.start();
            appender.stop();
            appender.setEncoder(encoder);
            appender.start();
        }
    }

    /** Writes values without a JSON form, such as hashes and states, as the strings that the text format shows. */
    private static final class TextValues implements JsonFactoryDecorator {
        @Override
        public JsonFactory decorate(JsonFactory factory) {
            SimpleModule module = new SimpleModule();
            module.setSerializerModifier(new BeanSerializerModifier() {
                @Override
                public JsonSerializer<?> modifySerializer(
                        SerializationConfig config, BeanDescription type, JsonSerializer<?> serializer) {
                    return serializer instanceof BeanSerializerBase || serializer instanceof UnknownSerializer
                            ? ToStringSerializer.instance
                            : serializer;
                }
            });
            ((ObjectMapper) factory.getCodec()).registerModule(module);
            return factory;
        }
    }
}
