; made from 39ff5ee39bba55be0fb1f4a1b937e4280eb4f15e7f3b82c8807f16c8b3445087
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define i64 @explore_product(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr readonly %9, i64 %10, i64 %11, ptr readonly %12, i64 %13, i64 %14, ptr readonly %15, i64 %16, ptr %17, i64 %18, ptr %19, i64 %20, i64 %21) nounwind {
  %23 = add nsw i64 %1, -1
  %24 = mul nsw i64 %8, %23
  %25 = icmp sgt i64 %21, 0
  br i1 %25, label %26, label %291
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
  %35 = phi i64 [ %21, %26 ], [ %184, %183 ]
  %36 = phi i64 [ 0, %26 ], [ %40, %183 ]
  %37 = getelementptr i32, ptr %19, i64 %36
  %38 = load i32, ptr %37, align 4
  %39 = sext i32 %38 to i64
  %40 = add nuw nsw i64 %36, 1
  br i1 %27, label %191, label %198
41:
  %42 = icmp slt i64 %194, 0
  %43 = select i1 %42, i64 %10, i64 0
  %44 = getelementptr i32, ptr %9, i64 %194
  %45 = getelementptr i32, ptr %44, i64 %43
  %46 = load i32, ptr %45, align 4
  %47 = sext i32 %46 to i64
  %48 = icmp slt i64 %192, 0
  %49 = select i1 %48, i64 %13, i64 0
  %50 = add i64 %49, %192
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
  br i1 %64, label %188, label %65
65:
  %66 = sub nsw i64 %63, %57
  %67 = icmp slt i64 %66, 3
  br i1 %67, label %68, label %115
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
  %84 = sub i64 %231, %226
  %85 = icmp slt i64 %84, 1
  br i1 %85, label %188, label %86
86:
  %87 = add i32 %38, 1
  br label %232
88:
  %89 = zext nneg i32 %242 to i64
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
  br i1 %104, label %105, label %112
105:
  br label %244
106:
  store i32 %87, ptr %251, align 4
  %107 = getelementptr i32, ptr %19, i64 %245
  %108 = trunc i64 %247 to i32
  store i32 %108, ptr %107, align 4
  %109 = add nuw nsw i64 %245, 1
  br label %110
110:
  %111 = phi i64 [ %245, %244 ], [ %109, %106 ]
  br i1 %246, label %244, label %112
112:
  %113 = phi i64 [ %233, %98 ], [ %233, %232 ], [ %111, %110 ]
  %114 = icmp sgt i64 %234, 1
  br i1 %114, label %232, label %188
115:
  %116 = phi i1 [ false, %207 ], [ %31, %210 ], [ true, %65 ]
  %117 = phi i1 [ %30, %207 ], [ %30, %210 ], [ true, %65 ]
  %118 = phi i64 [ %209, %207 ], [ %231, %210 ], [ %231, %65 ]
  %119 = phi i64 [ %194, %207 ], [ %221, %210 ], [ %221, %65 ]
  %120 = phi i64 [ %208, %207 ], [ %226, %210 ], [ %226, %65 ]
  %121 = sub i64 %118, %120
  %122 = icmp slt i64 %121, 1
  br i1 %122, label %180, label %123
123:
  %124 = getelementptr i32, ptr %6, i64 %119
  %125 = icmp slt i64 %119, 0
  %126 = select i1 %125, i64 %8, i64 0
  %127 = getelementptr i32, ptr %124, i64 %126
  %128 = icmp slt i64 %194, 0
  %129 = select i1 %128, i64 %10, i64 0
  %130 = getelementptr i32, ptr %9, i64 %194
  %131 = getelementptr i32, ptr %130, i64 %129
  %132 = icmp slt i64 %192, 0
  %133 = select i1 %132, i64 %13, i64 0
  %134 = add i64 %133, %192
  %135 = mul i64 %134, %14
  %136 = getelementptr i64, ptr %12, i64 %135
  %137 = add i32 %38, 1
  br label %254
138:
  %139 = mul nsw i64 %8, %265
  %140 = select i1 %260, i64 %5, i64 0
  %141 = getelementptr i32, ptr %4, i64 %257
  %142 = getelementptr i32, ptr %141, i64 %140
  %143 = load i32, ptr %142, align 4
  %144 = sext i32 %143 to i64
  %145 = icmp slt i32 %143, 0
  %146 = select i1 %145, i64 %7, i64 0
  %147 = add i64 %146, %144
  %148 = mul i64 %147, %8
  %149 = getelementptr i32, ptr %127, i64 %148
  %150 = load i32, ptr %149, align 4
  %151 = sext i32 %150 to i64
  %152 = add nsw i64 %139, %151
  br label %268
153:
  %154 = select i1 %260, i64 %10, i64 0
  %155 = getelementptr i32, ptr %9, i64 %257
  %156 = getelementptr i32, ptr %155, i64 %154
  %157 = select i1 %117, ptr %131, ptr %156
  %158 = load i32, ptr %157, align 4
  %159 = sext i32 %158 to i64
  %160 = icmp slt i32 %158, 0
  %161 = select i1 %160, i64 %14, i64 0
  %162 = getelementptr i64, ptr %136, i64 %161
  %163 = getelementptr i64, ptr %162, i64 %159
  %164 = load i64, ptr %163, align 8
  %165 = icmp slt i32 %158, -1
  %166 = select i1 %165, i64 %14, i64 0
  %167 = getelementptr i64, ptr %136, i64 %159
  %168 = getelementptr i8, ptr %167, i64 8
  %169 = getelementptr i64, ptr %168, i64 %166
  %170 = load i64, ptr %169, align 8
  %171 = sub i64 %170, %164
  %172 = icmp slt i64 %171, 1
  br i1 %172, label %185, label %271
173:
  store i32 %137, ptr %288, align 4
  %174 = getelementptr i32, ptr %19, i64 %272
  %175 = trunc i64 %284 to i32
  store i32 %175, ptr %174, align 4
  %176 = add nuw nsw i64 %272, 1
  br label %177
177:
  %178 = phi i64 [ %272, %271 ], [ %176, %173 ]
  %179 = icmp samesign ugt i64 %273, 1
  br i1 %179, label %271, label %185
180:
  %181 = phi i64 [ %35, %115 ], [ %186, %185 ]
  %182 = icmp slt i64 %40, %181
  br i1 %182, label %183, label %291
183:
  %184 = phi i64 [ %181, %180 ], [ %189, %188 ]
  br label %34
185:
  %186 = phi i64 [ %255, %268 ], [ %255, %153 ], [ %178, %177 ]
  %187 = icmp sgt i64 %256, 1
  br i1 %187, label %254, label %180
188:
  %189 = phi i64 [ %35, %41 ], [ %35, %68 ], [ %113, %112 ]
  %190 = icmp slt i64 %40, %189
  br i1 %190, label %183, label %291
191:
  %192 = phi i64 [ %206, %198 ], [ 0, %34 ]
  %193 = mul nsw i64 %192, %24
  %194 = sub nsw i64 %39, %193
  %195 = icmp ne i64 %194, -9223372036854775808
  %196 = or i1 %29, %195
  %197 = select i1 %28, i1 %196, i1 false
  br i1 %197, label %210, label %207
198:
  %199 = sdiv i64 %39, %24
  %200 = srem i64 %39, %24
  %201 = xor i64 %200, %24
  %202 = icmp slt i64 %201, 0
  %203 = icmp ne i64 %200, 0
  %204 = and i1 %203, %202
  %205 = sext i1 %204 to i64
  %206 = add nsw i64 %199, %205
  br label %191
207:
  %208 = load i64, ptr %0, align 8
  %209 = load i64, ptr %33, align 8
  br label %115
210:
  %211 = sdiv i64 %194, %8
  %212 = srem i64 %194, %8
  %213 = xor i64 %212, %8
  %214 = icmp slt i64 %213, 0
  %215 = icmp ne i64 %212, 0
  %216 = and i1 %215, %214
  %217 = sext i1 %216 to i64
  %218 = add i64 %211, %217
  %219 = freeze i64 %218
  %220 = mul nsw i64 %219, %8
  %221 = sub nsw i64 %194, %220
  %222 = icmp slt i64 %219, 0
  %223 = select i1 %222, i64 %1, i64 0
  %224 = getelementptr i64, ptr %0, i64 %219
  %225 = getelementptr i64, ptr %224, i64 %223
  %226 = load i64, ptr %225, align 8
  %227 = icmp slt i64 %219, -1
  %228 = select i1 %227, i64 %1, i64 0
  %229 = getelementptr i8, ptr %224, i64 8
  %230 = getelementptr i64, ptr %229, i64 %228
  %231 = load i64, ptr %230, align 8
  br i1 %32, label %41, label %115
232:
  %233 = phi i64 [ %35, %86 ], [ %113, %112 ]
  %234 = phi i64 [ %84, %86 ], [ %236, %112 ]
  %235 = phi i64 [ %226, %86 ], [ %237, %112 ]
  %236 = add nsw i64 %234, -1
  %237 = add i64 %235, 1
  %238 = icmp slt i64 %235, 0
  %239 = select i1 %238, i64 %3, i64 0
  %240 = getelementptr i32, ptr %2, i64 %235
  %241 = getelementptr i32, ptr %240, i64 %239
  %242 = load i32, ptr %241, align 4
  %243 = icmp sgt i32 %242, -1
  br i1 %243, label %88, label %112
244:
  %245 = phi i64 [ %111, %110 ], [ %233, %105 ]
  %246 = phi i1 [ false, %110 ], [ true, %105 ]
  %247 = phi i64 [ %97, %110 ], [ %90, %105 ]
  %248 = icmp slt i64 %247, 0
  %249 = select i1 %248, i64 %18, i64 0
  %250 = getelementptr i32, ptr %17, i64 %247
  %251 = getelementptr i32, ptr %250, i64 %249
  %252 = load i32, ptr %251, align 4
  %253 = icmp eq i32 %252, 0
  br i1 %253, label %106, label %110
254:
  %255 = phi i64 [ %35, %123 ], [ %186, %185 ]
  %256 = phi i64 [ %121, %123 ], [ %258, %185 ]
  %257 = phi i64 [ %120, %123 ], [ %259, %185 ]
  %258 = add nsw i64 %256, -1
  %259 = add i64 %257, 1
  %260 = icmp slt i64 %257, 0
  %261 = select i1 %260, i64 %3, i64 0
  %262 = getelementptr i32, ptr %2, i64 %257
  %263 = getelementptr i32, ptr %262, i64 %261
  %264 = load i32, ptr %263, align 4
  %265 = sext i32 %264 to i64
  %266 = icmp slt i32 %264, 0
  %267 = select i1 %116, i1 true, i1 %266
  br i1 %267, label %268, label %138
268:
  %269 = phi i64 [ %152, %138 ], [ %265, %254 ]
  %270 = icmp slt i64 %269, 0
  br i1 %270, label %185, label %153
271:
  %272 = phi i64 [ %178, %177 ], [ %255, %153 ]
  %273 = phi i64 [ %275, %177 ], [ %171, %153 ]
  %274 = phi i64 [ %276, %177 ], [ %164, %153 ]
  %275 = add nsw i64 %273, -1
  %276 = add i64 %274, 1
  %277 = icmp slt i64 %274, 0
  %278 = select i1 %277, i64 %16, i64 0
  %279 = getelementptr i32, ptr %15, i64 %274
  %280 = getelementptr i32, ptr %279, i64 %278
  %281 = load i32, ptr %280, align 4
  %282 = sext i32 %281 to i64
  %283 = mul nsw i64 %24, %282
  %284 = add nsw i64 %283, %269
  %285 = icmp slt i64 %284, 0
  %286 = select i1 %285, i64 %18, i64 0
  %287 = getelementptr i32, ptr %17, i64 %284
  %288 = getelementptr i32, ptr %287, i64 %286
  %289 = load i32, ptr %288, align 4
  %290 = icmp eq i32 %289, 0
  br i1 %290, label %173, label %177
291:
  %292 = phi i64 [ %21, %22 ], [ %189, %188 ], [ %181, %180 ]
  ret i64 %292
}
