package io.otedama.operator;

/** One setting of an account that has changed, in the words of an export. */
public record SettingChange(String setting, String before, String after) {}
