; made from fddbc7e8c699bf10e432979004ccd2a25eba8327db6818f4a2d4645b227699a7
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define i64 @explore_product(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr readonly %9, i64 %10, i64 %11, ptr readonly %12, i64 %13, i64 %14, ptr readonly %15, i64 %16, ptr %17, i64 %18, ptr %19, i64 %20, i64 %21) nounwind {
  %23 = add nsw i64 %1, -1
  %24 = mul nsw i64 %8, %23
  %25 = icmp sgt i64 %21, 0
  br i1 %25, label %26, label %286
26:
  %27 = icmp eq i64 %24, 0
  %28 = icmp ne i64 %8, 0
  %29 = icmp ne i64 %8, -1
  %30 = icmp eq i64 %11, 0
  %31 = icmp eq i64 %8, 1
  %32 = select i1 %30, i1 %31, i1 false
  %33 = getelementptr i8, ptr %0, i64 8
  br label %34
34:
  %35 = phi i64 [ 0, %26 ], [ %40, %177 ]
  %36 = phi i64 [ %21, %26 ], [ %178, %177 ]
  %37 = getelementptr i32, ptr %19, i64 %35
  %38 = load i32, ptr %37, align 4
  %39 = sext i32 %38 to i64
  %40 = add nuw nsw i64 %35, 1
  br i1 %27, label %186, label %193
41:
  %42 = icmp slt i64 %189, 0
  %43 = select i1 %42, i64 %10, i64 0
  %44 = getelementptr i32, ptr %9, i64 %189
  %45 = getelementptr i32, ptr %44, i64 %43
  %46 = load i32, ptr %45, align 4
  %47 = sext i32 %46 to i64
  %48 = icmp slt i64 %187, 0
  %49 = select i1 %48, i64 %13, i64 0
  %50 = add i64 %49, %187
  %51 = icmp slt i32 %46, 0
  %52 = select i1 %51, i64 %14, i64 0
  %53 = mul i64 %50, %14
  %54 = getelementptr i64, ptr %12, i64 %53
  %55 = getelementptr i64, ptr %54, i64 %52
  %56 = getelementptr i64, ptr %55, i64 %47
  %57 = load i64, ptr %56, align 8
  %58 = icmp slt i32 %46, -1
  %59 = select i1 %58, i64 %14, i64 0
  %60 = getelementptr i64, ptr %54, i64 %47
  %61 = getelementptr i8, ptr %60, i64 8
  %62 = getelementptr i64, ptr %61, i64 %59
  %63 = load i64, ptr %62, align 8
  %64 = icmp eq i64 %63, %57
  br i1 %64, label %177, label %65
65:
  %66 = sub nsw i64 %63, %57
  %67 = icmp slt i64 %66, 3
  br i1 %67, label %68, label %110
68:
  %69 = icmp slt i64 %57, 0
  %70 = select i1 %69, i64 %16, i64 0
  %71 = getelementptr i32, ptr %15, i64 %57
  %72 = getelementptr i32, ptr %71, i64 %70
  %73 = load i32, ptr %72, align 4
  %74 = sext i32 %73 to i64
  %75 = mul nsw i64 %24, %74
  %76 = icmp sgt i64 %63, 0
  %77 = select i1 %76, i64 0, i64 %16
  %78 = getelementptr i32, ptr %15, i64 %63
  %79 = getelementptr i8, ptr %78, i64 -4
  %80 = getelementptr i32, ptr %79, i64 %77
  %81 = load i32, ptr %80, align 4
  %82 = sext i32 %81 to i64
  %83 = mul nsw i64 %24, %82
  %84 = sub i64 %226, %221
  %85 = icmp slt i64 %84, 1
  br i1 %85, label %177, label %86
86:
  %87 = add i32 %38, 1
  br label %227
88:
  %89 = zext nneg i32 %237 to i64
  %90 = add nsw i64 %75, %89
  %91 = icmp slt i64 %90, 0
  %92 = select i1 %91, i64 %18, i64 0
  %93 = getelementptr i32, ptr %17, i64 %90
  %94 = getelementptr i32, ptr %93, i64 %92
  %95 = load i32, ptr %94, align 4
  %96 = icmp eq i32 %95, 0
  %97 = add nsw i64 %83, %89
  br i1 %96, label %105, label %98
98:
  %99 = icmp slt i64 %97, 0
  %100 = select i1 %99, i64 %18, i64 0
  %101 = getelementptr i32, ptr %17, i64 %97
  %102 = getelementptr i32, ptr %101, i64 %100
  %103 = load i32, ptr %102, align 4
  %104 = icmp eq i32 %103, 0
  br i1 %104, label %105, label %180
105:
  br label %239
106:
  store i32 %87, ptr %246, align 4
  %107 = getelementptr i32, ptr %19, i64 %240
  %108 = trunc i64 %242 to i32
  store i32 %108, ptr %107, align 4
  %109 = add nuw nsw i64 %240, 1
  br label %172
110:
  %111 = phi i1 [ false, %202 ], [ %31, %205 ], [ true, %65 ]
  %112 = phi i1 [ %30, %202 ], [ %30, %205 ], [ true, %65 ]
  %113 = phi i64 [ %204, %202 ], [ %226, %205 ], [ %226, %65 ]
  %114 = phi i64 [ %189, %202 ], [ %216, %205 ], [ %216, %65 ]
  %115 = phi i64 [ %203, %202 ], [ %221, %205 ], [ %221, %65 ]
  %116 = sub i64 %113, %115
  %117 = icmp slt i64 %116, 1
  br i1 %117, label %177, label %118
118:
  %119 = getelementptr i32, ptr %6, i64 %114
  %120 = icmp slt i64 %114, 0
  %121 = select i1 %120, i64 %8, i64 0
  %122 = getelementptr i32, ptr %119, i64 %121
  %123 = icmp slt i64 %189, 0
  %124 = select i1 %123, i64 %10, i64 0
  %125 = getelementptr i32, ptr %9, i64 %189
  %126 = getelementptr i32, ptr %125, i64 %124
  %127 = icmp slt i64 %187, 0
  %128 = select i1 %127, i64 %13, i64 0
  %129 = add i64 %128, %187
  %130 = mul i64 %129, %14
  %131 = getelementptr i64, ptr %12, i64 %130
  %132 = add i32 %38, 1
  br label %249
133:
  %134 = mul nsw i64 %8, %260
  %135 = select i1 %255, i64 %5, i64 0
  %136 = getelementptr i32, ptr %4, i64 %252
  %137 = getelementptr i32, ptr %136, i64 %135
  %138 = load i32, ptr %137, align 4
  %139 = sext i32 %138 to i64
  %140 = icmp slt i32 %138, 0
  %141 = select i1 %140, i64 %7, i64 0
  %142 = add i64 %141, %139
  %143 = mul i64 %142, %8
  %144 = getelementptr i32, ptr %122, i64 %143
  %145 = load i32, ptr %144, align 4
  %146 = sext i32 %145 to i64
  %147 = add nsw i64 %134, %146
  br label %263
148:
  %149 = select i1 %255, i64 %10, i64 0
  %150 = getelementptr i32, ptr %9, i64 %252
  %151 = getelementptr i32, ptr %150, i64 %149
  %152 = select i1 %112, ptr %126, ptr %151
  %153 = load i32, ptr %152, align 4
  %154 = sext i32 %153 to i64
  %155 = icmp slt i32 %153, 0
  %156 = select i1 %155, i64 %14, i64 0
  %157 = getelementptr i64, ptr %131, i64 %156
  %158 = getelementptr i64, ptr %157, i64 %154
  %159 = load i64, ptr %158, align 8
  %160 = icmp slt i32 %153, -1
  %161 = select i1 %160, i64 %14, i64 0
  %162 = getelementptr i64, ptr %131, i64 %154
  %163 = getelementptr i8, ptr %162, i64 8
  %164 = getelementptr i64, ptr %163, i64 %161
  %165 = load i64, ptr %164, align 8
  %166 = sub i64 %165, %159
  %167 = icmp slt i64 %166, 1
  br i1 %167, label %183, label %266
168:
  store i32 %132, ptr %283, align 4
  %169 = getelementptr i32, ptr %19, i64 %267
  %170 = trunc i64 %279 to i32
  store i32 %170, ptr %169, align 4
  %171 = add nuw nsw i64 %267, 1
  br label %174
172:
  %173 = phi i64 [ %109, %106 ], [ %240, %239 ]
  br i1 %241, label %239, label %180
174:
  %175 = phi i64 [ %171, %168 ], [ %267, %266 ]
  %176 = icmp samesign ugt i64 %268, 1
  br i1 %176, label %266, label %183
177:
  %178 = phi i64 [ %181, %180 ], [ %36, %41 ], [ %36, %110 ], [ %36, %68 ], [ %184, %183 ]
  %179 = icmp slt i64 %40, %178
  br i1 %179, label %34, label %286
180:
  %181 = phi i64 [ %228, %227 ], [ %228, %98 ], [ %173, %172 ]
  %182 = icmp sgt i64 %229, 1
  br i1 %182, label %227, label %177
183:
  %184 = phi i64 [ %250, %263 ], [ %250, %148 ], [ %175, %174 ]
  %185 = icmp sgt i64 %251, 1
  br i1 %185, label %249, label %177
186:
  %187 = phi i64 [ %201, %193 ], [ 0, %34 ]
  %188 = mul nsw i64 %187, %24
  %189 = sub nsw i64 %39, %188
  %190 = icmp ne i64 %189, -9223372036854775808
  %191 = or i1 %29, %190
  %192 = select i1 %28, i1 %191, i1 false
  br i1 %192, label %205, label %202
193:
  %194 = sdiv i64 %39, %24
  %195 = srem i64 %39, %24
  %196 = xor i64 %195, %24
  %197 = icmp slt i64 %196, 0
  %198 = icmp ne i64 %195, 0
  %199 = and i1 %198, %197
  %200 = sext i1 %199 to i64
  %201 = add nsw i64 %194, %200
  br label %186
202:
  %203 = load i64, ptr %0, align 8
  %204 = load i64, ptr %33, align 8
  br label %110
205:
  %206 = sdiv i64 %189, %8
  %207 = srem i64 %189, %8
  %208 = xor i64 %207, %8
  %209 = icmp slt i64 %208, 0
  %210 = icmp ne i64 %207, 0
  %211 = and i1 %210, %209
  %212 = sext i1 %211 to i64
  %213 = add i64 %206, %212
  %214 = freeze i64 %213
  %215 = mul nsw i64 %214, %8
  %216 = sub nsw i64 %189, %215
  %217 = icmp slt i64 %214, 0
  %218 = select i1 %217, i64 %1, i64 0
  %219 = getelementptr i64, ptr %0, i64 %214
  %220 = getelementptr i64, ptr %219, i64 %218
  %221 = load i64, ptr %220, align 8
  %222 = icmp slt i64 %214, -1
  %223 = select i1 %222, i64 %1, i64 0
  %224 = getelementptr i8, ptr %219, i64 8
  %225 = getelementptr i64, ptr %224, i64 %223
  %226 = load i64, ptr %225, align 8
  br i1 %32, label %41, label %110
227:
  %228 = phi i64 [ %36, %86 ], [ %181, %180 ]
  %229 = phi i64 [ %84, %86 ], [ %231, %180 ]
  %230 = phi i64 [ %221, %86 ], [ %232, %180 ]
  %231 = add nsw i64 %229, -1
  %232 = add i64 %230, 1
  %233 = icmp slt i64 %230, 0
  %234 = select i1 %233, i64 %3, i64 0
  %235 = getelementptr i32, ptr %2, i64 %230
  %236 = getelementptr i32, ptr %235, i64 %234
  %237 = load i32, ptr %236, align 4
  %238 = icmp sgt i32 %237, -1
  br i1 %238, label %88, label %180
239:
  %240 = phi i64 [ %173, %172 ], [ %228, %105 ]
  %241 = phi i1 [ false, %172 ], [ true, %105 ]
  %242 = phi i64 [ %97, %172 ], [ %90, %105 ]
  %243 = icmp slt i64 %242, 0
  %244 = select i1 %243, i64 %18, i64 0
  %245 = getelementptr i32, ptr %17, i64 %242
  %246 = getelementptr i32, ptr %245, i64 %244
  %247 = load i32, ptr %246, align 4
  %248 = icmp eq i32 %247, 0
  br i1 %248, label %106, label %172
249:
  %250 = phi i64 [ %36, %118 ], [ %184, %183 ]
  %251 = phi i64 [ %116, %118 ], [ %253, %183 ]
  %252 = phi i64 [ %115, %118 ], [ %254, %183 ]
  %253 = add nsw i64 %251, -1
  %254 = add i64 %252, 1
  %255 = icmp slt i64 %252, 0
  %256 = select i1 %255, i64 %3, i64 0
  %257 = getelementptr i32, ptr %2, i64 %252
  %258 = getelementptr i32, ptr %257, i64 %256
  %259 = load i32, ptr %258, align 4
  %260 = sext i32 %259 to i64
  %261 = icmp slt i32 %259, 0
  %262 = select i1 %111, i1 true, i1 %261
  br i1 %262, label %263, label %133
263:
  %264 = phi i64 [ %147, %133 ], [ %260, %249 ]
  %265 = icmp slt i64 %264, 0
  br i1 %265, label %183, label %148
266:
  %267 = phi i64 [ %175, %174 ], [ %250, %148 ]
  %268 = phi i64 [ %270, %174 ], [ %166, %148 ]
  %269 = phi i64 [ %271, %174 ], [ %159, %148 ]
  %270 = add nsw i64 %268, -1
  %271 = add i64 %269, 1
  %272 = icmp slt i64 %269, 0
  %273 = select i1 %272, i64 %16, i64 0
  %274 = getelementptr i32, ptr %15, i64 %269
  %275 = getelementptr i32, ptr %274, i64 %273
  %276 = load i32, ptr %275, align 4
  %277 = sext i32 %276 to i64
  %278 = mul nsw i64 %24, %277
  %279 = add nsw i64 %278, %264
  %280 = icmp slt i64 %279, 0
  %281 = select i1 %280, i64 %18, i64 0
  %282 = getelementptr i32, ptr %17, i64 %279
  %283 = getelementptr i32, ptr %282, i64 %281
  %284 = load i32, ptr %283, align 4
  %285 = icmp eq i32 %284, 0
  br i1 %285, label %168, label %174
286:
  %287 = phi i64 [ %21, %22 ], [ %178, %177 ]
  ret i64 %287
}
