; made from 9aeda1a6778dd38487899dfab6c9adf734febe625930149ca3a24b580a2aaaf2
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define noundef i64 @index_entries(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 56
  %4 = inttoptr i64 %3 to ptr
  %5 = add i64 %0, 64
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = icmp slt i64 %7, %1
  br i1 %8, label %9, label %164
9:
  %10 = add i64 %0, 48
  %11 = inttoptr i64 %10 to ptr
  %12 = inttoptr i64 %0 to ptr
  %13 = add i64 %0, 16
  %14 = inttoptr i64 %13 to ptr
  %15 = add i64 %0, 8
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %4, align 8
  br label %18
18:
  %19 = phi i64 [ %17, %9 ], [ %161, %147 ]
  %20 = phi i64 [ %7, %9 ], [ %162, %147 ]
  %21 = load i64, ptr %11, align 8
  %22 = icmp slt i64 %19, %21
  br i1 %22, label %23, label %164
23:
  %24 = load i64, ptr %12, align 8
  %25 = add nsw i64 %24, %20
  %26 = add nsw i64 %25, 1
  %27 = inttoptr i64 %25 to ptr
  %28 = load i8, ptr %27, align 1
  %29 = zext i8 %28 to i64
  %30 = xor i64 %29, -7046029254386353131
  %31 = zext i64 %30 to i128
  %32 = mul nuw i128 %31, 15485907386658061715
  %33 = lshr i128 %32, 64
  %34 = xor i128 %33, %32
  %35 = trunc i128 %34 to i64
  %36 = and i64 %29, 248
  %37 = add nsw i64 %36, %26
  %38 = icmp eq i64 %36, 0
  %39 = lshr i64 %29, 3
  %40 = select i1 %38, i64 0, i64 %39
  %41 = icmp eq i64 %40, 0
  br i1 %41, label %42, label %80
42:
  %43 = phi i64 [ %35, %23 ], [ %93, %80 ]
  %44 = inttoptr i64 %37 to ptr
  %45 = load i64, ptr %44, align 1
  %46 = shl nuw nsw i64 %29, 3
  %47 = and i64 %46, 56
  %48 = shl nsw i64 -1, %47
  %49 = xor i64 %48, -1
  %50 = and i64 %45, %49
  %51 = xor i64 %50, %43
  %52 = zext i64 %51 to i128
  %53 = mul nuw i128 %52, 15485907386658061715
  %54 = lshr i128 %53, 64
  %55 = and i128 %53, 18446744073709551615
  %56 = xor i128 %54, %55
  %57 = mul nuw i128 %56, 15485907386658061715
  %58 = lshr i128 %57, 64
  %59 = xor i128 %58, %57
  %60 = trunc i128 %59 to i64
  %61 = lshr i64 %60, 2
  %62 = load i64, ptr %14, align 8
  %63 = shl nsw i64 %21, 1
  %64 = add i64 %63, 4611686018427387903
  %65 = and i64 %61, %64
  %66 = shl nsw i64 %65, 3
  %67 = add nsw i64 %66, %62
  %68 = inttoptr i64 %67 to ptr
  %69 = load atomic i64, ptr %68 acquire, align 8
  %70 = load i64, ptr %16, align 8
  %71 = icmp eq i64 %69, 0
  br i1 %71, label %147, label %72
72:
  %73 = load i64, ptr %12, align 8
  %74 = shl i64 %69, 2
  %75 = add i64 %70, %74
  %76 = inttoptr i64 %75 to ptr
  %77 = load i32, ptr %76, align 4
  %78 = zext i32 %77 to i64
  %79 = add nsw i64 %73, %78
  br label %95
80:
  %81 = phi i64 [ %93, %80 ], [ %35, %23 ]
  %82 = phi i64 [ %84, %80 ], [ %39, %23 ]
  %83 = phi i64 [ %85, %80 ], [ %26, %23 ]
  %84 = add nsw i64 %82, -1
  %85 = add i64 %83, 8
  %86 = inttoptr i64 %83 to ptr
  %87 = load i64, ptr %86, align 1
  %88 = xor i64 %87, %81
  %89 = zext i64 %88 to i128
  %90 = mul nuw i128 %89, 15485907386658061715
  %91 = lshr i128 %90, 64
  %92 = xor i128 %91, %90
  %93 = trunc i128 %92 to i64
  %94 = icmp samesign ugt i64 %82, 1
  br i1 %94, label %80, label %42
95:
  %96 = phi i64 [ %145, %127 ], [ %79, %72 ]
  %97 = phi i64 [ %139, %127 ], [ %70, %72 ]
  %98 = phi ptr [ %136, %127 ], [ %68, %72 ]
  %99 = phi i64 [ %128, %127 ], [ %61, %72 ]
  %100 = inttoptr i64 %96 to ptr
  %101 = load i8, ptr %100, align 1
  %102 = icmp eq i8 %101, %28
  br i1 %102, label %103, label %127
103:
  %104 = add nsw i64 %96, 1
  br label %105
105:
  %106 = phi i64 [ 0, %103 ], [ %119, %117 ]
  %107 = phi i64 [ %40, %103 ], [ %118, %117 ]
  %108 = icmp sgt i64 %107, 0
  br i1 %108, label %117, label %109
109:
  %110 = add nsw i64 %104, %36
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 1
  %113 = load i64, ptr %44, align 1
  %114 = xor i64 %113, %112
  %115 = and i64 %114, %49
  %116 = icmp eq i64 %115, 0
  br i1 %116, label %147, label %127
117:
  %118 = add nsw i64 %107, -1
  %119 = add nuw nsw i64 %106, 8
  %120 = add nsw i64 %106, %104
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 1
  %123 = add nsw i64 %106, %26
  %124 = inttoptr i64 %123 to ptr
  %125 = load i64, ptr %124, align 1
  %126 = icmp eq i64 %122, %125
  br i1 %126, label %105, label %127
127:
  %128 = add nuw nsw i64 %99, 1
  %129 = load i64, ptr %14, align 8
  %130 = load i64, ptr %11, align 8
  %131 = shl nsw i64 %130, 1
  %132 = add i64 %131, 9223372036854775807
  %133 = and i64 %132, %128
  %134 = shl nsw i64 %133, 3
  %135 = add nsw i64 %134, %129
  %136 = inttoptr i64 %135 to ptr
  %137 = load atomic i64, ptr %136 acquire, align 8
  %138 = load i64, ptr %12, align 8
  %139 = load i64, ptr %16, align 8
  %140 = shl i64 %137, 2
  %141 = add i64 %139, %140
  %142 = inttoptr i64 %141 to ptr
  %143 = load i32, ptr %142, align 4
  %144 = zext i32 %143 to i64
  %145 = add nsw i64 %138, %144
  %146 = icmp eq i64 %137, 0
  br i1 %146, label %147, label %95
147:
  %148 = phi ptr [ %68, %42 ], [ %136, %127 ], [ %98, %109 ]
  %149 = phi i64 [ %70, %42 ], [ %139, %127 ], [ %97, %109 ]
  %150 = load i8, ptr %27, align 1
  %151 = zext i8 %150 to i64
  %152 = load i64, ptr %4, align 8
  %153 = load i64, ptr %6, align 8
  %154 = trunc i64 %153 to i32
  %155 = shl i64 %152, 2
  %156 = add i64 %155, %149
  %157 = inttoptr i64 %156 to ptr
  store i32 %154, ptr %157, align 4
  store atomic i64 %152, ptr %148 release, align 8
  %158 = load i64, ptr %6, align 8
  %159 = add nuw nsw i64 %151, 1
  %160 = add i64 %159, %158
  store atomic i64 %160, ptr %6 release, align 8
  %161 = add nsw i64 %152, 1
  store atomic i64 %161, ptr %4 release, align 8
  %162 = load i64, ptr %6, align 8
  %163 = icmp slt i64 %162, %1
  br i1 %163, label %18, label %164
164:
  ret i64 0
}
declare ptr @llvm.frameaddress.p0(i32 immarg)
define internal fastcc void @write_values_0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = alloca i64, align 8
  store i64 0, ptr %8, align 8
  %9 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %10 = ptrtoint ptr %9 to i64
  %11 = add i64 %1, 128
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = icmp sgt i64 %13, %10
  br i1 %14, label %15, label %17
15:
  %16 = phi i64 [ %5, %17 ], [ %6, %7 ], [ %475, %474 ], [ %472, %471 ]
  store i64 %16, ptr %0, align 8
  ret void
17:
  %18 = icmp slt i64 %4, 1
  br i1 %18, label %15, label %19
19:
  %20 = add i64 %2, 32
  %21 = inttoptr i64 %20 to ptr
  %22 = add i64 %2, 48
  %23 = inttoptr i64 %22 to ptr
  %24 = add i64 %1, 32
  %25 = inttoptr i64 %24 to ptr
  %26 = add i64 %2, 40
  %27 = inttoptr i64 %26 to ptr
  %28 = add i64 %2, 56
  %29 = inttoptr i64 %28 to ptr
  %30 = add i64 %2, 64
  %31 = inttoptr i64 %30 to ptr
  %32 = add i64 %2, 16
  %33 = inttoptr i64 %32 to ptr
  %34 = inttoptr i64 %2 to ptr
  %35 = add i64 %2, 8
  %36 = inttoptr i64 %35 to ptr
  br label %474
37:
  %38 = shl i64 %476, 2
  %39 = add i64 %38, %3
  %40 = inttoptr i64 %39 to ptr
  %41 = load i32, ptr %40, align 4
  %42 = zext i32 %41 to i64
  %43 = and i64 %42, 3
  %44 = icmp eq i64 %43, 0
  %45 = icmp ne i32 %41, 0
  %46 = and i1 %45, %44
  br i1 %46, label %58, label %47
47:
  %48 = icmp ugt i32 %41, 127
  br i1 %48, label %49, label %465
49:
  %50 = phi i64 [ %55, %49 ], [ %475, %47 ]
  %51 = phi i64 [ %56, %49 ], [ %42, %47 ]
  %52 = trunc i64 %51 to i8
  %53 = or i8 %52, -128
  %54 = inttoptr i64 %50 to ptr
  store i8 %53, ptr %54, align 1
  %55 = add nsw i64 %50, 1
  %56 = lshr i64 %51, 7
  %57 = icmp samesign ugt i64 %51, 16383
  br i1 %57, label %49, label %465
58:
  %59 = lshr i64 %42, 3
  %60 = load i64, ptr %21, align 8
  %61 = load i64, ptr %23, align 8
  %62 = add i64 %61, 536870911
  %63 = and i64 %62, %59
  %64 = shl nuw nsw i64 %63, 3
  %65 = add nsw i64 %64, %60
  %66 = inttoptr i64 %65 to ptr
  %67 = load atomic i64, ptr %66 acquire, align 8
  %68 = trunc i64 %67 to i32
  %69 = icmp eq i32 %41, %68
  br i1 %69, label %479, label %70
70:
  %71 = load i64, ptr %25, align 8
  %72 = shl nuw nsw i64 %42, 1
  %73 = add nsw i64 %71, %72
  %74 = inttoptr i64 %73 to ptr
  %75 = load i32, ptr %74, align 4
  %76 = lshr i32 %75, 1
  %77 = zext nneg i32 %76 to i64
  %78 = and i64 %42, 4
  %79 = icmp ne i64 %78, 0
  %80 = sext i1 %79 to i64
  %81 = lshr exact i64 %78, 2
  %82 = shl nuw nsw i64 %77, 4
  %83 = add nuw nsw i64 %78, 4
  %84 = or disjoint i64 %82, %83
  %85 = or i64 %84, 4
  %86 = icmp ugt i32 %75, 15
  br i1 %86, label %491, label %500
87:
  %88 = sub nsw i64 %512, %475
  %89 = icmp slt i64 %88, 256
  br i1 %89, label %90, label %471
90:
  %91 = load i64, ptr %25, align 8
  %92 = add nsw i64 %91, %72
  %93 = inttoptr i64 %92 to ptr
  %94 = load i32, ptr %93, align 4
  %95 = lshr i32 %94, 1
  %96 = zext nneg i32 %95 to i64
  br i1 %79, label %97, label %108
97:
  %98 = add i64 %92, 4
  %99 = inttoptr i64 %98 to ptr
  %100 = load i32, ptr %99, align 4
  %101 = zext i32 %100 to i64
  %102 = shl nuw nsw i64 %101, 1
  %103 = add i64 %91, 4
  %104 = add i64 %103, %102
  %105 = inttoptr i64 %104 to ptr
  %106 = load i32, ptr %105, align 4
  %107 = zext i32 %106 to i64
  br label %108
108:
  %109 = phi i64 [ %107, %97 ], [ -1, %90 ]
  %110 = icmp eq i32 %95, 0
  br i1 %110, label %121, label %111
111:
  %112 = add nsw i64 %92, 8
  %113 = inttoptr i64 %112 to ptr
  %114 = load i32, ptr %113, align 4
  %115 = zext i32 %114 to i64
  %116 = and i32 %114, 1
  %117 = icmp ne i32 %116, 0
  %118 = and i64 %115, 255
  %119 = icmp eq i64 %118, 10
  %120 = or i1 %117, %119
  br i1 %120, label %121, label %449
121:
  %122 = phi i64 [ -1, %108 ], [ %453, %449 ], [ 1, %111 ]
  %123 = icmp eq i64 %109, 6
  %124 = select i1 %123, i64 %96, i64 %122
  %125 = xor i64 %109, -7046029254386353131
  %126 = zext i64 %125 to i128
  %127 = xor i64 %124, -2960836687051489901
  %128 = zext i64 %127 to i128
  %129 = mul nuw i128 %128, %126
  %130 = lshr i128 %129, 64
  %131 = xor i128 %130, %129
  %132 = trunc i128 %131 to i64
  %133 = load i64, ptr %23, align 8
  %134 = load i64, ptr %27, align 8
  %135 = shl i64 %132, 3
  %136 = and i64 %135, 32760
  %137 = add i64 %136, %134
  %138 = inttoptr i64 %137 to ptr
  %139 = load atomic i64, ptr %138 acquire, align 8
  %140 = shl nsw i64 %139, 4
  %141 = icmp slt i64 %140, %133
  br i1 %141, label %142, label %150
142:
  %143 = load atomic i64, ptr %29 acquire, align 8
  %144 = icmp slt i64 %143, %133
  br i1 %144, label %145, label %150
145:
  %146 = load atomic i64, ptr %31 acquire, align 8
  %147 = add nsw i64 %146, %88
  %148 = mul nsw i64 %133, 24
  %149 = icmp sge i64 %147, %148
  br label %150
150:
  %151 = phi i1 [ %149, %145 ], [ true, %142 ], [ true, %121 ]
  %152 = xor i64 %88, -7046029254386353131
  %153 = zext i64 %152 to i128
  %154 = mul nuw i128 %153, 15485907386658061715
  %155 = lshr i128 %154, 64
  %156 = xor i128 %155, %154
  %157 = trunc i128 %156 to i64
  %158 = and i64 %88, -8
  %159 = add nsw i64 %158, %475
  %160 = tail call i64 @llvm.smax.i64(i64 %88, i64 7)
  %161 = lshr i64 %160, 3
  %162 = icmp eq i64 %161, 0
  br i1 %162, label %322, label %361
163:
  br i1 %151, label %471, label %164
164:
  %165 = load i64, ptr %25, align 8
  %166 = add i64 %165, 96
  %167 = inttoptr i64 %166 to ptr
  %168 = load i64, ptr %167, align 8
  %169 = add nsw i64 %168, 8
  %170 = add i64 %165, 104
  %171 = inttoptr i64 %170 to ptr
  %172 = load i64, ptr %171, align 8
  %173 = inttoptr i64 %172 to ptr
  %174 = tail call i64 %173(i64 %169)
  br i1 %162, label %175, label %209
175:
  %176 = phi i64 [ %157, %164 ], [ %222, %209 ]
  %177 = load i64, ptr %324, align 1
  %178 = and i64 %177, %329
  %179 = xor i64 %178, %176
  %180 = zext i64 %179 to i128
  %181 = mul nuw i128 %180, 15485907386658061715
  %182 = lshr i128 %181, 64
  %183 = and i128 %181, 18446744073709551615
  %184 = xor i128 %182, %183
  %185 = mul nuw i128 %184, 15485907386658061715
  %186 = lshr i128 %185, 64
  %187 = xor i128 %186, %185
  %188 = trunc i128 %187 to i64
  %189 = lshr i64 %188, 2
  %190 = load i64, ptr %33, align 8
  %191 = load i64, ptr %23, align 8
  %192 = shl nsw i64 %191, 1
  %193 = add i64 %192, 4611686018427387903
  %194 = and i64 %189, %193
  %195 = shl nsw i64 %194, 3
  %196 = add nsw i64 %195, %190
  %197 = inttoptr i64 %196 to ptr
  %198 = load atomic i64, ptr %197 acquire, align 8
  %199 = icmp eq i64 %198, 0
  br i1 %199, label %276, label %200
200:
  %201 = load i64, ptr %34, align 8
  %202 = load i64, ptr %36, align 8
  %203 = shl i64 %198, 2
  %204 = add i64 %202, %203
  %205 = inttoptr i64 %204 to ptr
  %206 = load i32, ptr %205, align 4
  %207 = zext i32 %206 to i64
  %208 = add nsw i64 %201, %207
  br label %224
209:
  %210 = phi i64 [ %222, %209 ], [ %157, %164 ]
  %211 = phi i64 [ %213, %209 ], [ %161, %164 ]
  %212 = phi i64 [ %214, %209 ], [ %475, %164 ]
  %213 = add nsw i64 %211, -1
  %214 = add i64 %212, 8
  %215 = inttoptr i64 %212 to ptr
  %216 = load i64, ptr %215, align 1
  %217 = xor i64 %216, %210
  %218 = zext i64 %217 to i128
  %219 = mul nuw i128 %218, 15485907386658061715
  %220 = lshr i128 %219, 64
  %221 = xor i128 %220, %219
  %222 = trunc i128 %221 to i64
  %223 = icmp sgt i64 %211, 1
  br i1 %223, label %209, label %175
224:
  %225 = phi i64 [ %274, %256 ], [ %208, %200 ]
  %226 = phi i64 [ %266, %256 ], [ %198, %200 ]
  %227 = phi i64 [ %257, %256 ], [ %189, %200 ]
  %228 = inttoptr i64 %225 to ptr
  %229 = load i8, ptr %228, align 1
  %230 = zext i8 %229 to i64
  %231 = icmp eq i64 %88, %230
  br i1 %231, label %232, label %256
232:
  %233 = add nsw i64 %225, 1
  br label %234
234:
  %235 = phi i64 [ 0, %232 ], [ %248, %246 ]
  %236 = phi i64 [ %161, %232 ], [ %247, %246 ]
  %237 = icmp sgt i64 %236, 0
  br i1 %237, label %246, label %238
238:
  %239 = add nsw i64 %233, %158
  %240 = inttoptr i64 %239 to ptr
  %241 = load i64, ptr %240, align 1
  %242 = load i64, ptr %324, align 1
  %243 = xor i64 %242, %241
  %244 = and i64 %243, %329
  %245 = icmp eq i64 %244, 0
  br i1 %245, label %315, label %256
246:
  %247 = add nsw i64 %236, -1
  %248 = add nuw nsw i64 %235, 8
  %249 = add nsw i64 %235, %233
  %250 = inttoptr i64 %249 to ptr
  %251 = load i64, ptr %250, align 1
  %252 = add nsw i64 %235, %475
  %253 = inttoptr i64 %252 to ptr
  %254 = load i64, ptr %253, align 1
  %255 = icmp eq i64 %251, %254
  br i1 %255, label %234, label %256
256:
  %257 = add nuw nsw i64 %227, 1
  %258 = load i64, ptr %33, align 8
  %259 = load i64, ptr %23, align 8
  %260 = shl nsw i64 %259, 1
  %261 = add i64 %260, 9223372036854775807
  %262 = and i64 %261, %257
  %263 = shl nsw i64 %262, 3
  %264 = add nsw i64 %263, %258
  %265 = inttoptr i64 %264 to ptr
  %266 = load atomic i64, ptr %265 acquire, align 8
  %267 = load i64, ptr %34, align 8
  %268 = load i64, ptr %36, align 8
  %269 = shl i64 %266, 2
  %270 = add i64 %268, %269
  %271 = inttoptr i64 %270 to ptr
  %272 = load i32, ptr %271, align 4
  %273 = zext i32 %272 to i64
  %274 = add nsw i64 %267, %273
  %275 = icmp eq i64 %266, 0
  br i1 %275, label %276, label %224
276:
  %277 = phi ptr [ %197, %175 ], [ %265, %256 ]
  %278 = load i64, ptr %23, align 8
  %279 = load i64, ptr %27, align 8
  %280 = add i64 %279, %136
  %281 = inttoptr i64 %280 to ptr
  %282 = load atomic i64, ptr %281 acquire, align 8
  %283 = shl nsw i64 %282, 4
  %284 = icmp slt i64 %283, %278
  br i1 %284, label %285, label %315
285:
  %286 = load atomic i64, ptr %29 acquire, align 8
  %287 = icmp slt i64 %286, %278
  br i1 %287, label %288, label %315
288:
  %289 = load atomic i64, ptr %31 acquire, align 8
  %290 = add nsw i64 %289, %88
  %291 = mul nsw i64 %278, 24
  %292 = icmp slt i64 %290, %291
  br i1 %292, label %293, label %315
293:
  %294 = load i64, ptr %34, align 8
  %295 = add nsw i64 %294, %289
  %296 = trunc i64 %88 to i8
  %297 = inttoptr i64 %295 to ptr
  store i8 %296, ptr %297, align 1
  %298 = add nsw i64 %295, 1
  %299 = add nuw nsw i64 %88, 7
  %300 = lshr i64 %299, 3
  %301 = icmp slt i64 %88, 1
  %302 = icmp eq i64 %300, 0
  %303 = select i1 %301, i1 true, i1 %302
  br i1 %303, label %428, label %304
304:
  %305 = phi i64 [ %307, %304 ], [ %300, %293 ]
  %306 = phi i64 [ %308, %304 ], [ 0, %293 ]
  %307 = add nsw i64 %305, -1
  %308 = add nuw i64 %306, 8
  %309 = add nsw i64 %298, %306
  %310 = add nsw i64 %306, %475
  %311 = inttoptr i64 %310 to ptr
  %312 = load i64, ptr %311, align 1
  %313 = inttoptr i64 %309 to ptr
  store i64 %312, ptr %313, align 1
  %314 = icmp samesign ugt i64 %305, 1
  br i1 %314, label %304, label %428
315:
  %316 = phi i64 [ %429, %428 ], [ 0, %288 ], [ 0, %285 ], [ 0, %276 ], [ %226, %238 ]
  %317 = add i64 %165, 112
  %318 = inttoptr i64 %317 to ptr
  %319 = load i64, ptr %318, align 8
  %320 = inttoptr i64 %319 to ptr
  %321 = tail call i64 %320(i64 %169)
  br label %445
322:
  %323 = phi i64 [ %157, %150 ], [ %374, %361 ]
  %324 = inttoptr i64 %159 to ptr
  %325 = load i64, ptr %324, align 1
  %326 = shl i64 %88, 3
  %327 = and i64 %326, 56
  %328 = shl nsw i64 -1, %327
  %329 = xor i64 %328, -1
  %330 = and i64 %325, %329
  %331 = xor i64 %330, %323
  %332 = zext i64 %331 to i128
  %333 = mul nuw i128 %332, 15485907386658061715
  %334 = lshr i128 %333, 64
  %335 = and i128 %333, 18446744073709551615
  %336 = xor i128 %334, %335
  %337 = mul nuw i128 %336, 15485907386658061715
  %338 = lshr i128 %337, 64
  %339 = xor i128 %338, %337
  %340 = trunc i128 %339 to i64
  %341 = lshr i64 %340, 2
  %342 = load i64, ptr %33, align 8
  %343 = load i64, ptr %23, align 8
  %344 = shl nsw i64 %343, 1
  %345 = add i64 %344, 4611686018427387903
  %346 = and i64 %341, %345
  %347 = shl nsw i64 %346, 3
  %348 = add nsw i64 %347, %342
  %349 = inttoptr i64 %348 to ptr
  %350 = load atomic i64, ptr %349 acquire, align 8
  %351 = icmp eq i64 %350, 0
  br i1 %351, label %163, label %352
352:
  %353 = load i64, ptr %34, align 8
  %354 = load i64, ptr %36, align 8
  %355 = shl i64 %350, 2
  %356 = add i64 %354, %355
  %357 = inttoptr i64 %356 to ptr
  %358 = load i32, ptr %357, align 4
  %359 = zext i32 %358 to i64
  %360 = add nsw i64 %353, %359
  br label %376
361:
  %362 = phi i64 [ %374, %361 ], [ %157, %150 ]
  %363 = phi i64 [ %365, %361 ], [ %161, %150 ]
  %364 = phi i64 [ %366, %361 ], [ %475, %150 ]
  %365 = add nsw i64 %363, -1
  %366 = add i64 %364, 8
  %367 = inttoptr i64 %364 to ptr
  %368 = load i64, ptr %367, align 1
  %369 = xor i64 %368, %362
  %370 = zext i64 %369 to i128
  %371 = mul nuw i128 %370, 15485907386658061715
  %372 = lshr i128 %371, 64
  %373 = xor i128 %372, %371
  %374 = trunc i128 %373 to i64
  %375 = icmp samesign ugt i64 %363, 1
  br i1 %375, label %361, label %322
376:
  %377 = phi i64 [ %426, %408 ], [ %360, %352 ]
  %378 = phi i64 [ %418, %408 ], [ %350, %352 ]
  %379 = phi i64 [ %409, %408 ], [ %341, %352 ]
  %380 = inttoptr i64 %377 to ptr
  %381 = load i8, ptr %380, align 1
  %382 = zext i8 %381 to i64
  %383 = icmp eq i64 %88, %382
  br i1 %383, label %384, label %408
384:
  %385 = add nsw i64 %377, 1
  br label %386
386:
  %387 = phi i64 [ 0, %384 ], [ %400, %398 ]
  %388 = phi i64 [ %161, %384 ], [ %399, %398 ]
  %389 = icmp sgt i64 %388, 0
  br i1 %389, label %398, label %390
390:
  %391 = add nsw i64 %385, %158
  %392 = inttoptr i64 %391 to ptr
  %393 = load i64, ptr %392, align 1
  %394 = load i64, ptr %324, align 1
  %395 = xor i64 %394, %393
  %396 = and i64 %395, %329
  %397 = icmp eq i64 %396, 0
  br i1 %397, label %445, label %408
398:
  %399 = add nsw i64 %388, -1
  %400 = add nuw nsw i64 %387, 8
  %401 = add nsw i64 %387, %385
  %402 = inttoptr i64 %401 to ptr
  %403 = load i64, ptr %402, align 1
  %404 = add nsw i64 %387, %475
  %405 = inttoptr i64 %404 to ptr
  %406 = load i64, ptr %405, align 1
  %407 = icmp eq i64 %403, %406
  br i1 %407, label %386, label %408
408:
  %409 = add nuw nsw i64 %379, 1
  %410 = load i64, ptr %33, align 8
  %411 = load i64, ptr %23, align 8
  %412 = shl nsw i64 %411, 1
  %413 = add i64 %412, 9223372036854775807
  %414 = and i64 %413, %409
  %415 = shl nsw i64 %414, 3
  %416 = add nsw i64 %415, %410
  %417 = inttoptr i64 %416 to ptr
  %418 = load atomic i64, ptr %417 acquire, align 8
  %419 = load i64, ptr %34, align 8
  %420 = load i64, ptr %36, align 8
  %421 = shl i64 %418, 2
  %422 = add i64 %420, %421
  %423 = inttoptr i64 %422 to ptr
  %424 = load i32, ptr %423, align 4
  %425 = zext i32 %424 to i64
  %426 = add nsw i64 %419, %425
  %427 = icmp eq i64 %418, 0
  br i1 %427, label %163, label %376
428:
  %429 = load i64, ptr %29, align 8
  %430 = load i64, ptr %36, align 8
  %431 = load i64, ptr %31, align 8
  %432 = trunc i64 %431 to i32
  %433 = shl i64 %429, 2
  %434 = add i64 %430, %433
  %435 = inttoptr i64 %434 to ptr
  store i32 %432, ptr %435, align 4
  store atomic i64 %429, ptr %277 release, align 8
  %436 = load i64, ptr %31, align 8
  %437 = add nsw i64 %88, 1
  %438 = add i64 %437, %436
  store atomic i64 %438, ptr %31 release, align 8
  %439 = add nsw i64 %429, 1
  store atomic i64 %439, ptr %29 release, align 8
  %440 = load i64, ptr %27, align 8
  %441 = add i64 %440, %136
  %442 = inttoptr i64 %441 to ptr
  %443 = load i64, ptr %442, align 8
  %444 = add nsw i64 %443, 1
  store atomic i64 %444, ptr %442 release, align 8
  br label %315
445:
  %446 = phi i64 [ %316, %315 ], [ %378, %390 ]
  %447 = shl i64 %446, 3
  %448 = icmp eq i64 %447, 0
  br i1 %448, label %471, label %454
449:
  %450 = and i32 %114, 2
  %451 = icmp eq i32 %450, 0
  %452 = and i64 %115, 4
  %453 = select i1 %451, i64 %452, i64 %118
  br label %121
454:
  %455 = load i64, ptr %21, align 8
  %456 = load i64, ptr %23, align 8
  %457 = add i64 %456, 536870911
  %458 = and i64 %457, %59
  %459 = shl nuw nsw i64 %458, 3
  %460 = add nsw i64 %459, %455
  %461 = shl i64 %446, 35
  %462 = or disjoint i64 %461, %42
  %463 = inttoptr i64 %460 to ptr
  store atomic i64 %462, ptr %463 release, align 8
  %464 = icmp sgt i64 %447, 127
  br i1 %464, label %514, label %465
465:
  %466 = phi i64 [ %489, %482 ], [ %521, %514 ], [ %480, %479 ], [ %447, %454 ], [ %42, %47 ], [ %56, %49 ]
  %467 = phi i64 [ %488, %482 ], [ %520, %514 ], [ %475, %479 ], [ %475, %454 ], [ %475, %47 ], [ %55, %49 ]
  %468 = trunc i64 %466 to i8
  %469 = inttoptr i64 %467 to ptr
  store i8 %468, ptr %469, align 1
  %470 = add nsw i64 %467, 1
  br label %471
471:
  %472 = phi i64 [ %512, %500 ], [ %512, %445 ], [ %512, %163 ], [ %512, %87 ], [ %470, %465 ]
  %473 = icmp eq i64 %477, %4
  br i1 %473, label %15, label %474
474:
  %475 = phi i64 [ %5, %19 ], [ %472, %471 ]
  %476 = phi i64 [ 0, %19 ], [ %477, %471 ]
  %477 = add nuw nsw i64 %476, 1
  %478 = icmp slt i64 %475, %6
  br i1 %478, label %37, label %15
479:
  %480 = lshr i64 %67, 32
  %481 = icmp ugt i64 %67, 549755813887
  br i1 %481, label %482, label %465
482:
  %483 = phi i64 [ %488, %482 ], [ %475, %479 ]
  %484 = phi i64 [ %489, %482 ], [ %480, %479 ]
  %485 = trunc i64 %484 to i8
  %486 = or i8 %485, -128
  %487 = inttoptr i64 %483 to ptr
  store i8 %486, ptr %487, align 1
  %488 = add nsw i64 %483, 1
  %489 = lshr i64 %484, 7
  %490 = icmp samesign ugt i64 %484, 16383
  br i1 %490, label %482, label %465
491:
  %492 = phi i64 [ %497, %491 ], [ %475, %70 ]
  %493 = phi i64 [ %498, %491 ], [ %85, %70 ]
  %494 = trunc i64 %493 to i8
  %495 = or i8 %494, -128
  %496 = inttoptr i64 %492 to ptr
  store i8 %495, ptr %496, align 1
  %497 = add nsw i64 %492, 1
  %498 = lshr i64 %493, 7
  %499 = icmp samesign ugt i64 %493, 16383
  br i1 %499, label %491, label %500
500:
  %501 = phi i64 [ %85, %70 ], [ %498, %491 ]
  %502 = phi i64 [ %475, %70 ], [ %497, %491 ]
  %503 = trunc nuw nsw i64 %501 to i8
  %504 = inttoptr i64 %502 to ptr
  store i8 %503, ptr %504, align 1
  %505 = add nsw i64 %502, 1
  %506 = load i64, ptr %25, align 8
  %507 = shl nsw i64 %80, 2
  %508 = add nuw nsw i64 %72, 8
  %509 = add nsw i64 %508, %507
  %510 = add i64 %509, %506
  %511 = add nuw nsw i64 %81, %77
  store i64 0, ptr %8, align 8
  call fastcc void @write_values_0(ptr %8, i64 %1, i64 %2, i64 %510, i64 %511, i64 %505, i64 %6)
  %512 = load i64, ptr %8, align 8
  %513 = icmp slt i64 %512, %6
  br i1 %513, label %87, label %471
514:
  %515 = phi i64 [ %520, %514 ], [ %475, %454 ]
  %516 = phi i64 [ %521, %514 ], [ %447, %454 ]
  %517 = trunc i64 %516 to i8
  %518 = or i8 %517, -128
  %519 = inttoptr i64 %515 to ptr
  store i8 %518, ptr %519, align 1
  %520 = add nsw i64 %515, 1
  %521 = lshr i64 %516, 7
  %522 = icmp samesign ugt i64 %516, 16383
  br i1 %522, label %514, label %465
}
define i64 @write_rows(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6, ptr %7, i64 %8) nounwind {
  %10 = alloca i64, align 8
  %11 = add i64 %0, 40
  %12 = inttoptr i64 %11 to ptr
  store i64 0, ptr %12, align 8
  %13 = add i64 %0, 112
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %0, 48
  %17 = inttoptr i64 %16 to ptr
  store i64 %15, ptr %17, align 8
  %18 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %19 = ptrtoint ptr %18 to i64
  %20 = add i64 %0, 32
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = add i64 %22, 168
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = sub nsw i64 %19, %25
  %27 = add i64 %0, 128
  %28 = inttoptr i64 %27 to ptr
  store i64 %26, ptr %28, align 8
  %29 = add nsw i64 %8, -1
  %30 = icmp slt i64 %8, 2
  %31 = select i1 %30, i64 0, i64 %29
  %32 = icmp sgt i64 %31, 0
  br i1 %32, label %33, label %47
33:
  %34 = add nsw i64 %6, %5
  br label %35
35:
  %36 = phi i64 [ 0, %33 ], [ %37, %35 ]
  %37 = add nuw nsw i64 %36, 1
  %38 = mul nsw i64 %36, %4
  %39 = add nsw i64 %38, %2
  %40 = getelementptr i64, ptr %7, i64 %36
  %41 = load i64, ptr %40, align 8
  %42 = add nsw i64 %41, %5
  store i64 0, ptr %10, align 8
  call fastcc void @write_values_0(ptr %10, i64 %0, i64 %1, i64 %39, i64 %3, i64 %42, i64 %34)
  %43 = load i64, ptr %10, align 8
  %44 = sub nsw i64 %43, %5
  %45 = getelementptr i8, ptr %40, i64 8
  store i64 %44, ptr %45, align 8
  %46 = icmp eq i64 %37, %31
  br i1 %46, label %47, label %35
47:
  %48 = tail call i64 @llvm.smin.i64(i64 %8, i64 0)
  %49 = getelementptr i64, ptr %7, i64 %29
  %50 = getelementptr i64, ptr %49, i64 %48
  %51 = load i64, ptr %50, align 8
  %52 = icmp slt i64 %51, %6
  %53 = zext i1 %52 to i64
  ret i64 %53
}
define internal fastcc void @push_values_1(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  store i64 0, ptr %8, align 8
  %9 = alloca i64, align 8
  store i64 0, ptr %9, align 8
  %10 = icmp slt i64 %4, 1
  br i1 %10, label %104, label %11
11:
  %12 = add i64 %1, 48
  %13 = inttoptr i64 %12 to ptr
  %14 = add i64 %1, 40
  %15 = inttoptr i64 %14 to ptr
  %16 = add i64 %1, 32
  %17 = inttoptr i64 %16 to ptr
  %18 = add i64 %1, 360
  %19 = inttoptr i64 %18 to ptr
  %20 = add i64 %1, 368
  %21 = inttoptr i64 %20 to ptr
  %22 = add i64 %1, 376
  %23 = inttoptr i64 %22 to ptr
  %24 = add i64 %2, 24
  %25 = inttoptr i64 %24 to ptr
  %26 = inttoptr i64 %2 to ptr
  %27 = add i64 %2, 8
  %28 = inttoptr i64 %27 to ptr
  br label %109
29:
  %30 = phi i64 [ %41, %29 ], [ %115, %109 ]
  %31 = phi i64 [ %37, %29 ], [ 0, %109 ]
  %32 = phi i64 [ %36, %29 ], [ 0, %109 ]
  %33 = phi i64 [ %38, %29 ], [ %110, %109 ]
  %34 = and i64 %30, 127
  %35 = shl i64 %34, %31
  %36 = or i64 %35, %32
  %37 = add nuw nsw i64 %31, 7
  %38 = add nsw i64 %33, 1
  %39 = inttoptr i64 %38 to ptr
  %40 = load i8, ptr %39, align 1
  %41 = zext i8 %40 to i64
  %42 = icmp slt i8 %40, 0
  br i1 %42, label %29, label %43
43:
  %44 = phi i64 [ %110, %109 ], [ %38, %29 ]
  %45 = phi i64 [ 0, %109 ], [ %36, %29 ]
  %46 = phi i64 [ 0, %109 ], [ %37, %29 ]
  %47 = phi i64 [ %115, %109 ], [ %41, %29 ]
  %48 = shl i64 %47, %46
  %49 = or i64 %48, %45
  %50 = add nsw i64 %44, 1
  %51 = load i64, ptr %13, align 8
  %52 = and i64 %49, 3
  %53 = icmp eq i64 %52, 0
  %54 = icmp ne i64 %49, 0
  %55 = and i1 %54, %53
  br i1 %55, label %60, label %56
56:
  %57 = trunc i64 %49 to i32
  %58 = inttoptr i64 %51 to ptr
  store i32 %57, ptr %58, align 4
  %59 = add nsw i64 %51, 4
  store i64 %59, ptr %13, align 8
  br label %106
60:
  %61 = and i64 %49, 4
  %62 = icmp eq i64 %61, 0
  br i1 %62, label %77, label %63
63:
  %64 = lshr i64 %49, 3
  %65 = and i64 %64, 1
  %66 = ashr i64 %49, 4
  %67 = add nsw i64 %65, %66
  store i64 0, ptr %8, align 8
  call fastcc void @push_values_1(ptr %8, i64 %1, i64 %2, i64 %50, i64 %67)
  %68 = load i64, ptr %8, align 8
  %69 = load i64, ptr %15, align 8
  %70 = icmp eq i64 %69, 0
  br i1 %70, label %117, label %71
71:
  %72 = inttoptr i64 %51 to ptr
  br label %73
73:
  %74 = phi ptr [ %72, %71 ], [ %120, %520 ]
  %75 = phi i32 [ 0, %71 ], [ %522, %520 ]
  store i32 %75, ptr %74, align 4
  %76 = add nsw i64 %51, 4
  store i64 %76, ptr %13, align 8
  br label %106
77:
  %78 = load i64, ptr %25, align 8
  %79 = add i64 %78, %49
  %80 = inttoptr i64 %79 to ptr
  %81 = load atomic i64, ptr %80 acquire, align 8
  %82 = icmp eq i64 %81, 0
  br i1 %82, label %88, label %83
83:
  %84 = load i64, ptr %13, align 8
  %85 = trunc i64 %81 to i32
  %86 = inttoptr i64 %84 to ptr
  store i32 %85, ptr %86, align 4
  %87 = add nsw i64 %84, 4
  store i64 %87, ptr %13, align 8
  br label %106
88:
  %89 = load i64, ptr %26, align 8
  %90 = load i64, ptr %28, align 8
  %91 = ashr exact i64 %49, 1
  %92 = add i64 %90, %91
  %93 = inttoptr i64 %92 to ptr
  %94 = load i32, ptr %93, align 4
  %95 = zext i32 %94 to i64
  %96 = add i64 %89, 1
  %97 = add i64 %96, %95
  store i64 0, ptr %9, align 8
  call fastcc void @push_values_1(ptr %9, i64 %1, i64 %2, i64 %97, i64 1)
  %98 = load i64, ptr %25, align 8
  %99 = inttoptr i64 %51 to ptr
  %100 = load i32, ptr %99, align 4
  %101 = zext i32 %100 to i64
  %102 = add i64 %98, %49
  %103 = inttoptr i64 %102 to ptr
  store atomic i64 %101, ptr %103 release, align 8
  br label %106
104:
  %105 = phi i64 [ %3, %5 ], [ %107, %106 ]
  store i64 %105, ptr %0, align 8
  ret void
106:
  %107 = phi i64 [ %50, %56 ], [ %68, %73 ], [ %50, %83 ], [ %50, %88 ]
  %108 = icmp sgt i64 %111, 1
  br i1 %108, label %109, label %104
109:
  %110 = phi i64 [ %3, %11 ], [ %107, %106 ]
  %111 = phi i64 [ %4, %11 ], [ %112, %106 ]
  %112 = add nsw i64 %111, -1
  %113 = inttoptr i64 %110 to ptr
  %114 = load i8, ptr %113, align 1
  %115 = zext i8 %114 to i64
  %116 = icmp slt i8 %114, 0
  br i1 %116, label %29, label %43
117:
  %118 = shl nuw nsw i64 %65, 2
  %119 = add nsw i64 %51, %118
  %120 = inttoptr i64 %51 to ptr
  %121 = load i32, ptr %120, align 4
  %122 = zext i32 %121 to i64
  %123 = mul nuw nsw i64 %65, %122
  %124 = load i64, ptr %17, align 8
  %125 = load i64, ptr %13, align 8
  %126 = sub nsw i64 %125, %119
  %127 = ashr i64 %126, 2
  store i64 %119, ptr %13, align 8
  %128 = shl i64 %127, 32
  %129 = or disjoint i64 %128, %123
  %130 = xor i64 %129, -7046029254386353131
  %131 = icmp slt i64 %127, 4
  br i1 %131, label %390, label %132
132:
  %133 = add i64 %119, 8
  br label %394
134:
  store i64 0, ptr %6, align 8
  store i64 0, ptr %7, align 8
  %135 = load i64, ptr %15, align 8
  %136 = icmp eq i64 %135, 0
  br i1 %136, label %137, label %388
137:
  %138 = load i64, ptr %17, align 8
  %139 = and i64 %126, -4
  %140 = add nsw i64 %139, 7
  %141 = and i64 %140, -8
  %142 = add nsw i64 %141, 8
  %143 = add i64 %138, 416
  %144 = inttoptr i64 %143 to ptr
  %145 = load i64, ptr %144, align 8
  %146 = icmp eq i64 %145, 0
  br i1 %146, label %298, label %147
147:
  %148 = add i64 %138, 96
  %149 = inttoptr i64 %148 to ptr
  %150 = load i64, ptr %149, align 8
  %151 = shl nuw nsw i64 %443, 7
  %152 = or disjoint i64 %151, 8
  %153 = add i64 %152, %150
  %154 = add i64 %138, 104
  %155 = inttoptr i64 %154 to ptr
  %156 = load i64, ptr %155, align 8
  %157 = inttoptr i64 %156 to ptr
  %158 = tail call i64 %157(i64 %153)
  %159 = add i64 %138, 120
  %160 = inttoptr i64 %159 to ptr
  %161 = load i64, ptr %160, align 8
  %162 = add i64 %161, %444
  %163 = inttoptr i64 %162 to ptr
  %164 = load atomic i64, ptr %163 acquire, align 8
  %165 = add i64 %138, 80
  %166 = inttoptr i64 %165 to ptr
  %167 = load i64, ptr %166, align 8
  %168 = add nsw i64 %164, -8
  %169 = shl i64 %451, %168
  %170 = add nsw i64 %169, %167
  %171 = shl nsw i64 -1, %168
  %172 = xor i64 %171, -1
  %173 = and i64 %439, %172
  %174 = shl nuw nsw i64 %173, 3
  %175 = add i64 %174, %170
  %176 = inttoptr i64 %175 to ptr
  %177 = load atomic i64, ptr %176 acquire, align 8
  %178 = icmp eq i64 %177, 0
  br i1 %178, label %179, label %331
179:
  %180 = load i64, ptr %17, align 8
  %181 = icmp slt i64 %127, 1
  br i1 %181, label %182, label %271
182:
  %183 = phi i64 [ %123, %179 ], [ %284, %271 ]
  %184 = load i64, ptr %19, align 8
  %185 = icmp eq i64 %123, 0
  %186 = select i1 %185, i64 0, i64 8
  %187 = and i64 %184, 8
  %188 = xor i64 %187, %186
  %189 = add nsw i64 %188, %184
  %190 = add nsw i64 %189, %142
  %191 = load i64, ptr %21, align 8
  %192 = icmp sgt i64 %190, %191
  br i1 %192, label %199, label %193
193:
  %194 = load i64, ptr %23, align 8
  %195 = add i64 %180, 128
  %196 = inttoptr i64 %195 to ptr
  %197 = load i64, ptr %196, align 8
  %198 = icmp eq i64 %194, %197
  br label %199
199:
  %200 = phi i1 [ %198, %193 ], [ false, %182 ]
  %201 = icmp sgt i64 %141, 1023
  br i1 %201, label %206, label %202
202:
  %203 = shl nuw nsw i64 %183, 1
  %204 = icmp sgt i64 %203, %189
  %205 = select i1 %200, i1 %204, i1 false
  br i1 %205, label %206, label %235
206:
  %207 = add nsw i64 %141, 16
  %208 = add i64 %180, 512
  %209 = inttoptr i64 %208 to ptr
  %210 = load atomic i64, ptr %209 acquire, align 8
  %211 = add nsw i64 %210, %207
  %212 = add i64 %180, 88
  %213 = inttoptr i64 %212 to ptr
  %214 = load atomic i64, ptr %213 acquire, align 8
  %215 = shl i64 8, %214
  %216 = add nsw i64 %211, %215
  %217 = add i64 %180, 136
  %218 = inttoptr i64 %217 to ptr
  %219 = load i64, ptr %218, align 8
  %220 = icmp sgt i64 %216, %219
  br i1 %220, label %291, label %221
221:
  %222 = atomicrmw add ptr %209, i64 %207 acq_rel, align 8
  %223 = add nsw i64 %222, %207
  %224 = load atomic i64, ptr %213 acquire, align 8
  %225 = shl i64 8, %224
  %226 = add nsw i64 %223, %225
  %227 = load i64, ptr %218, align 8
  %228 = icmp sgt i64 %226, %227
  %229 = icmp eq i64 %222, 0
  %230 = or i1 %229, %228
  br i1 %230, label %291, label %231
231:
  %232 = and i64 %222, 8
  %233 = xor i64 %232, %186
  %234 = add nsw i64 %233, %222
  br label %286
235:
  br i1 %200, label %268, label %236
236:
  %237 = add i64 %180, 512
  %238 = inttoptr i64 %237 to ptr
  %239 = load atomic i64, ptr %238 acquire, align 8
  %240 = add nsw i64 %239, 4096
  %241 = add i64 %180, 88
  %242 = inttoptr i64 %241 to ptr
  %243 = load atomic i64, ptr %242 acquire, align 8
  %244 = shl i64 8, %243
  %245 = add nsw i64 %240, %244
  %246 = add i64 %180, 136
  %247 = inttoptr i64 %246 to ptr
  %248 = load i64, ptr %247, align 8
  %249 = icmp sgt i64 %245, %248
  br i1 %249, label %291, label %250
250:
  %251 = atomicrmw add ptr %238, i64 4096 acq_rel, align 8
  %252 = add nsw i64 %251, 4096
  %253 = load atomic i64, ptr %242 acquire, align 8
  %254 = shl i64 8, %253
  %255 = add nsw i64 %254, %252
  %256 = load i64, ptr %247, align 8
  %257 = icmp sgt i64 %255, %256
  %258 = icmp eq i64 %251, 0
  %259 = or i1 %258, %257
  br i1 %259, label %291, label %260
260:
  %261 = and i64 %251, 8
  %262 = xor i64 %261, %186
  %263 = add nsw i64 %262, %251
  store i64 %252, ptr %21, align 8
  %264 = add i64 %180, 128
  %265 = inttoptr i64 %264 to ptr
  %266 = load i64, ptr %265, align 8
  store i64 %266, ptr %23, align 8
  %267 = add nsw i64 %263, %142
  br label %268
268:
  %269 = phi i64 [ %267, %260 ], [ %190, %235 ]
  %270 = phi i64 [ %263, %260 ], [ %189, %235 ]
  store i64 %269, ptr %19, align 8
  br label %286
271:
  %272 = phi i64 [ %284, %271 ], [ %123, %179 ]
  %273 = phi i64 [ %274, %271 ], [ 0, %179 ]
  %274 = add nuw nsw i64 %273, 1
  %275 = add nuw nsw i64 %273, %65
  %276 = shl i64 %275, 2
  %277 = add i64 %276, %51
  %278 = inttoptr i64 %277 to ptr
  %279 = load i32, ptr %278, align 4
  %280 = zext i32 %279 to i64
  %281 = and i64 %280, 3
  %282 = icmp eq i64 %281, 0
  %283 = tail call i64 @llvm.smax.i64(i64 %280, i64 %272)
  %284 = select i1 %282, i64 %283, i64 %272
  %285 = icmp eq i64 %127, %274
  br i1 %285, label %182, label %271
286:
  %287 = phi i64 [ %234, %231 ], [ %270, %268 ]
  %288 = icmp eq i64 %287, 0
  br i1 %288, label %291, label %289
289:
  store i64 0, ptr %6, align 8
  call fastcc void @write_object_2(ptr %6, i64 %138, i64 %287, i64 %119, i64 %127, i64 %123, i64 %439)
  %290 = load i64, ptr %6, align 8
  br label %291
291:
  %292 = phi i64 [ %290, %289 ], [ 0, %286 ], [ 0, %221 ], [ %337, %386 ], [ 0, %236 ], [ 0, %250 ], [ 0, %206 ]
  %293 = add i64 %138, 112
  %294 = inttoptr i64 %293 to ptr
  %295 = load i64, ptr %294, align 8
  %296 = inttoptr i64 %295 to ptr
  %297 = tail call i64 %296(i64 %153)
  br label %319
298:
  %299 = add i64 %138, 512
  %300 = inttoptr i64 %299 to ptr
  %301 = load i64, ptr %300, align 8
  %302 = icmp eq i64 %123, 0
  %303 = select i1 %302, i64 0, i64 8
  %304 = and i64 %301, 8
  %305 = xor i64 %304, %303
  %306 = add nsw i64 %305, %301
  %307 = add nsw i64 %306, %142
  %308 = add i64 %138, 88
  %309 = inttoptr i64 %308 to ptr
  %310 = load atomic i64, ptr %309 acquire, align 8
  %311 = shl i64 8, %310
  %312 = add nsw i64 %307, %311
  %313 = add i64 %138, 136
  %314 = inttoptr i64 %313 to ptr
  %315 = load i64, ptr %314, align 8
  %316 = icmp sgt i64 %312, %315
  br i1 %316, label %322, label %317
317:
  store i64 0, ptr %7, align 8
  call fastcc void @write_object_2(ptr %7, i64 %138, i64 %306, i64 %119, i64 %127, i64 %123, i64 %439)
  %318 = load i64, ptr %7, align 8
  store atomic i64 %307, ptr %300 release, align 8
  br label %319
319:
  %320 = phi i64 [ %292, %291 ], [ %318, %317 ]
  %321 = icmp eq i64 %320, 0
  br i1 %321, label %322, label %388
322:
  %323 = add i64 %138, 144
  %324 = inttoptr i64 %323 to ptr
  store i64 1, ptr %324, align 8
  %325 = add i64 %138, 64
  %326 = inttoptr i64 %325 to ptr
  store i64 1, ptr %326, align 8
  %327 = add i64 %138, 72
  %328 = inttoptr i64 %327 to ptr
  %329 = load i64, ptr %328, align 8
  %330 = inttoptr i64 %329 to ptr
  store i64 1, ptr %330, align 8
  store i64 2, ptr %15, align 8
  br label %388
331:
  %332 = phi i64 [ %351, %345 ], [ %177, %147 ]
  %333 = phi i64 [ %347, %345 ], [ %173, %147 ]
  %334 = lshr i64 %332, 32
  %335 = icmp eq i64 %334, %439
  br i1 %335, label %336, label %345
336:
  %337 = and i64 %332, 4294967295
  %338 = shl nuw nsw i64 %337, 1
  %339 = add nsw i64 %338, %138
  %340 = inttoptr i64 %339 to ptr
  %341 = load i32, ptr %340, align 4
  %342 = lshr i32 %341, 1
  %343 = zext nneg i32 %342 to i64
  %344 = icmp eq i64 %127, %343
  br i1 %344, label %353, label %345
345:
  %346 = add nuw nsw i64 %333, 1
  %347 = and i64 %346, %172
  %348 = shl i64 %347, 3
  %349 = add i64 %348, %170
  %350 = inttoptr i64 %349 to ptr
  %351 = load atomic i64, ptr %350 acquire, align 8
  %352 = icmp eq i64 %351, 0
  br i1 %352, label %179, label %331
353:
  %354 = and i64 %332, 7
  %355 = icmp eq i64 %354, 4
  br i1 %355, label %356, label %361
356:
  %357 = add i64 %339, 4
  %358 = inttoptr i64 %357 to ptr
  %359 = load i32, ptr %358, align 4
  %360 = zext i32 %359 to i64
  br label %361
361:
  %362 = phi i64 [ %360, %356 ], [ 0, %353 ]
  %363 = icmp eq i64 %362, %123
  br i1 %363, label %364, label %345
364:
  %365 = add nsw i64 %339, 8
  br label %366
366:
  %367 = phi i64 [ 0, %364 ], [ %384, %383 ]
  %368 = shl nsw i64 %367, 2
  %369 = add nsw i64 %365, %368
  %370 = add nsw i64 %368, %119
  %371 = inttoptr i64 %369 to ptr
  %372 = load <8 x i32>, ptr %371, align 4
  %373 = inttoptr i64 %370 to ptr
  %374 = load <8 x i32>, ptr %373, align 4
  %375 = icmp ne <8 x i32> %372, %374
  %376 = bitcast <8 x i1> %375 to i8
  %377 = icmp eq i8 %376, 0
  br i1 %377, label %383, label %378
378:
  %379 = tail call i8 @llvm.cttz.i8(i8 %376, i1 true)
  %380 = zext nneg i8 %379 to i64
  %381 = or disjoint i64 %367, %380
  %382 = icmp slt i64 %381, %127
  br i1 %382, label %345, label %386
383:
  %384 = add nuw nsw i64 %367, 8
  %385 = icmp slt i64 %384, %127
  br i1 %385, label %366, label %386
386:
  %387 = icmp eq i64 %337, 0
  br i1 %387, label %179, label %291
388:
  %389 = phi i64 [ 0, %134 ], [ 0, %322 ], [ %320, %319 ]
  br label %520
390:
  %391 = phi i64 [ %130, %117 ], [ %412, %394 ]
  %392 = phi i64 [ 0, %117 ], [ %395, %394 ]
  %393 = icmp slt i64 %392, %127
  br i1 %393, label %415, label %432
394:
  %395 = phi i64 [ 4, %132 ], [ %413, %394 ]
  %396 = phi i64 [ 0, %132 ], [ %395, %394 ]
  %397 = phi i64 [ %130, %132 ], [ %412, %394 ]
  %398 = shl i64 %396, 2
  %399 = add i64 %398, %119
  %400 = inttoptr i64 %399 to ptr
  %401 = load i64, ptr %400, align 4
  %402 = xor i64 %401, -6884282663029611473
  %403 = add i64 %133, %398
  %404 = inttoptr i64 %403 to ptr
  %405 = load i64, ptr %404, align 4
  %406 = xor i64 %405, %397
  %407 = zext i64 %402 to i128
  %408 = zext i64 %406 to i128
  %409 = mul nuw i128 %408, %407
  %410 = lshr i128 %409, 64
  %411 = xor i128 %410, %409
  %412 = trunc i128 %411 to i64
  %413 = add nuw nsw i64 %395, 4
  %414 = icmp sgt i64 %413, %127
  br i1 %414, label %390, label %394
415:
  %416 = phi i64 [ %430, %415 ], [ %392, %390 ]
  %417 = phi i64 [ %429, %415 ], [ %391, %390 ]
  %418 = add nuw i64 %416, %65
  %419 = shl i64 %418, 2
  %420 = add i64 %419, %51
  %421 = inttoptr i64 %420 to ptr
  %422 = load i32, ptr %421, align 4
  %423 = zext i32 %422 to i64
  %424 = xor i64 %417, %423
  %425 = zext i64 %424 to i128
  %426 = mul nuw i128 %425, 15485907386658061715
  %427 = lshr i128 %426, 64
  %428 = xor i128 %427, %426
  %429 = trunc i128 %428 to i64
  %430 = add nuw nsw i64 %416, 1
  %431 = icmp eq i64 %430, %127
  br i1 %431, label %432, label %415
432:
  %433 = phi i64 [ %391, %390 ], [ %429, %415 ]
  %434 = zext i64 %433 to i128
  %435 = mul nuw i128 %434, 15485907386658061715
  %436 = lshr i128 %435, 64
  %437 = xor i128 %436, %435
  %438 = trunc i128 %437 to i64
  %439 = and i64 %438, 4294967295
  %440 = add i64 %124, 120
  %441 = inttoptr i64 %440 to ptr
  %442 = load i64, ptr %441, align 8
  %443 = lshr i64 %439, 24
  %444 = shl nuw nsw i64 %443, 3
  %445 = add i64 %444, %442
  %446 = inttoptr i64 %445 to ptr
  %447 = load atomic i64, ptr %446 acquire, align 8
  %448 = add i64 %124, 80
  %449 = inttoptr i64 %448 to ptr
  %450 = load i64, ptr %449, align 8
  %451 = or disjoint i64 %444, 2048
  %452 = add nsw i64 %447, -8
  %453 = shl i64 %451, %452
  %454 = add nsw i64 %453, %450
  %455 = shl nsw i64 -1, %452
  %456 = xor i64 %455, -1
  %457 = and i64 %439, %456
  %458 = shl nuw nsw i64 %457, 3
  %459 = add i64 %454, %458
  %460 = inttoptr i64 %459 to ptr
  %461 = load atomic i64, ptr %460 acquire, align 8
  %462 = icmp eq i64 %461, 0
  br i1 %462, label %134, label %463
463:
  %464 = phi i64 [ %483, %477 ], [ %461, %432 ]
  %465 = phi i64 [ %479, %477 ], [ %457, %432 ]
  %466 = lshr i64 %464, 32
  %467 = icmp eq i64 %466, %439
  br i1 %467, label %468, label %477
468:
  %469 = and i64 %464, 4294967295
  %470 = shl nuw nsw i64 %469, 1
  %471 = add nsw i64 %470, %124
  %472 = inttoptr i64 %471 to ptr
  %473 = load i32, ptr %472, align 4
  %474 = lshr i32 %473, 1
  %475 = zext nneg i32 %474 to i64
  %476 = icmp eq i64 %127, %475
  br i1 %476, label %485, label %477
477:
  %478 = add nuw nsw i64 %465, 1
  %479 = and i64 %478, %456
  %480 = shl i64 %479, 3
  %481 = add i64 %480, %454
  %482 = inttoptr i64 %481 to ptr
  %483 = load atomic i64, ptr %482 acquire, align 8
  %484 = icmp eq i64 %483, 0
  br i1 %484, label %134, label %463
485:
  %486 = and i64 %464, 7
  %487 = icmp eq i64 %486, 4
  br i1 %487, label %488, label %493
488:
  %489 = add i64 %471, 4
  %490 = inttoptr i64 %489 to ptr
  %491 = load i32, ptr %490, align 4
  %492 = zext i32 %491 to i64
  br label %493
493:
  %494 = phi i64 [ %492, %488 ], [ 0, %485 ]
  %495 = icmp eq i64 %494, %123
  br i1 %495, label %496, label %477
496:
  %497 = add nsw i64 %471, 8
  br label %498
498:
  %499 = phi i64 [ 0, %496 ], [ %516, %515 ]
  %500 = shl nsw i64 %499, 2
  %501 = add nsw i64 %497, %500
  %502 = add nsw i64 %500, %119
  %503 = inttoptr i64 %501 to ptr
  %504 = load <8 x i32>, ptr %503, align 4
  %505 = inttoptr i64 %502 to ptr
  %506 = load <8 x i32>, ptr %505, align 4
  %507 = icmp ne <8 x i32> %504, %506
  %508 = bitcast <8 x i1> %507 to i8
  %509 = icmp eq i8 %508, 0
  br i1 %509, label %515, label %510
510:
  %511 = tail call i8 @llvm.cttz.i8(i8 %508, i1 true)
  %512 = zext nneg i8 %511 to i64
  %513 = or disjoint i64 %499, %512
  %514 = icmp slt i64 %513, %127
  br i1 %514, label %477, label %518
515:
  %516 = add nuw nsw i64 %499, 8
  %517 = icmp slt i64 %516, %127
  br i1 %517, label %498, label %518
518:
  %519 = icmp eq i64 %469, 0
  br i1 %519, label %134, label %520
520:
  %521 = phi i64 [ %469, %518 ], [ %389, %388 ]
  %522 = trunc i64 %521 to i32
  br label %73
}
define internal fastcc void @write_object_2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = add nsw i64 %2, %1
  %9 = icmp eq i64 %5, 0
  br i1 %9, label %10, label %108
10:
  %11 = icmp slt i64 %4, 1
  br i1 %11, label %12, label %39
12:
  %13 = icmp eq i64 %4, 0
  br i1 %13, label %14, label %18
14:
  %15 = inttoptr i64 %8 to ptr
  store i32 1, ptr %15, align 4
  %16 = add i64 %8, 4
  %17 = inttoptr i64 %16 to ptr
  store i32 14, ptr %17, align 4
  br label %78
18:
  %19 = phi i64 [ 14, %12 ], [ %63, %39 ]
  %20 = inttoptr i64 %3 to ptr
  %21 = load i32, ptr %20, align 4
  %22 = icmp eq i32 %21, 3
  br i1 %22, label %23, label %34
23:
  %24 = shl nsw i64 %4, 2
  %25 = add i64 %3, -4
  %26 = add i64 %25, %24
  %27 = inttoptr i64 %26 to ptr
  %28 = load i32, ptr %27, align 4
  %29 = zext i32 %28 to i64
  %30 = shl nsw i64 %4, 1
  %31 = and i64 %30, 4294967294
  %32 = or disjoint i64 %31, 1
  %33 = icmp eq i64 %32, %29
  br label %34
34:
  %35 = phi i1 [ %33, %23 ], [ false, %18 ]
  %36 = icmp eq i64 %19, 1
  %37 = select i1 %35, i1 %36, i1 false
  %38 = zext i1 %37 to i64
  br label %65
39:
  %40 = phi i64 [ %63, %39 ], [ 14, %10 ]
  %41 = phi i64 [ %42, %39 ], [ 0, %10 ]
  %42 = add nuw nsw i64 %41, 1
  %43 = shl i64 %41, 2
  %44 = add i64 %43, %3
  %45 = inttoptr i64 %44 to ptr
  %46 = load i32, ptr %45, align 4
  %47 = zext i32 %46 to i64
  %48 = and i32 %46, 1
  %49 = icmp ne i32 %48, 0
  %50 = and i64 %47, 255
  %51 = icmp eq i64 %50, 10
  %52 = or i1 %49, %51
  %53 = and i32 %46, 2
  %54 = icmp eq i32 %53, 0
  %55 = and i64 %47, 4
  %56 = select i1 %54, i64 %55, i64 %50
  %57 = select i1 %52, i64 1, i64 %56
  %58 = icmp eq i64 %57, %40
  %59 = icmp eq i64 %57, 14
  %60 = or i1 %58, %59
  %61 = icmp eq i64 %40, 14
  %62 = select i1 %61, i64 %57, i64 255
  %63 = select i1 %60, i64 %40, i64 %62
  %64 = icmp eq i64 %4, %42
  br i1 %64, label %18, label %39
65:
  %66 = phi i64 [ %114, %108 ], [ %38, %34 ]
  %67 = phi i64 [ %5, %108 ], [ %19, %34 ]
  %68 = shl nsw i64 %4, 1
  %69 = or i64 %66, %68
  %70 = trunc i64 %69 to i32
  %71 = inttoptr i64 %8 to ptr
  store i32 %70, ptr %71, align 4
  %72 = trunc nuw i64 %67 to i32
  %73 = add i64 %8, 4
  %74 = inttoptr i64 %73 to ptr
  store i32 %72, ptr %74, align 4
  %75 = icmp slt i64 %4, 1
  br i1 %75, label %78, label %76
76:
  %77 = add nsw i64 %8, 8
  br label %115
78:
  %79 = add nsw i64 %8, 256
  %80 = inttoptr i64 %79 to ptr
  tail call void @llvm.prefetch.p0(ptr %80, i32 0, i32 3, i32 1)
  %81 = ashr i64 %2, 1
  %82 = lshr i64 %6, 24
  %83 = add i64 %1, 120
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = shl nuw nsw i64 %82, 3
  %87 = add i64 %85, %86
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = add i64 %1, 96
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = shl nuw nsw i64 %82, 7
  %94 = add nsw i64 %92, %93
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = add nsw i64 %96, 1
  %98 = shl nsw i64 %97, 1
  %99 = add nsw i64 %89, -8
  %100 = shl nuw i64 1, %99
  %101 = icmp sgt i64 %98, %100
  br i1 %101, label %125, label %102
102:
  %103 = add i64 %1, 80
  %104 = inttoptr i64 %103 to ptr
  %105 = or disjoint i64 %86, 2048
  br label %214
106:
  %107 = phi i64 [ %81, %239 ], [ 0, %240 ], [ 0, %244 ]
  store i64 %107, ptr %0, align 8
  ret void
108:
  %109 = shl nuw nsw i64 %5, 1
  %110 = add nsw i64 %109, %1
  %111 = inttoptr i64 %110 to ptr
  %112 = load i32, ptr %111, align 4
  %113 = and i32 %112, 1
  %114 = zext nneg i32 %113 to i64
  br label %65
115:
  %116 = phi i64 [ 0, %76 ], [ %117, %115 ]
  %117 = add nuw nsw i64 %116, 1
  %118 = shl i64 %116, 2
  %119 = add i64 %118, %3
  %120 = inttoptr i64 %119 to ptr
  %121 = load i32, ptr %120, align 4
  %122 = add i64 %77, %118
  %123 = inttoptr i64 %122 to ptr
  store i32 %121, ptr %123, align 4
  %124 = icmp eq i64 %117, %4
  br i1 %124, label %78, label %115
125:
  %126 = shl i64 16, %89
  %127 = add i64 %1, 136
  %128 = inttoptr i64 %127 to ptr
  %129 = load i64, ptr %128, align 8
  %130 = icmp sgt i64 %126, %129
  br i1 %130, label %240, label %131
131:
  %132 = add i64 %1, 80
  %133 = inttoptr i64 %132 to ptr
  %134 = load i64, ptr %133, align 8
  %135 = or disjoint i64 %86, 2048
  %136 = shl i64 %135, %99
  %137 = add nsw i64 %134, %136
  %138 = icmp eq i64 %99, 63
  %139 = select i1 %138, i64 0, i64 %100
  %140 = icmp sgt i64 %139, 0
  br i1 %140, label %141, label %154
141:
  %142 = add nsw i64 %89, -7
  %143 = shl i64 %135, %142
  %144 = shl nsw i64 -1, %142
  %145 = xor i64 %144, -1
  br label %179
146:
  %147 = load i64, ptr %133, align 8
  %148 = add nsw i64 %147, %143
  %149 = lshr i64 %185, 32
  br label %187
150:
  %151 = load i64, ptr %84, align 8
  %152 = add i64 %151, %86
  %153 = inttoptr i64 %152 to ptr
  br label %154
154:
  %155 = phi ptr [ %153, %150 ], [ %88, %131 ]
  %156 = atomicrmw add ptr %155, i64 1 acq_rel, align 8
  %157 = add nsw i64 %89, 1
  br label %197
158:
  %159 = add i64 %1, 88
  %160 = inttoptr i64 %159 to ptr
  store atomic i64 %212, ptr %160 release, align 8
  %161 = icmp sgt i64 %207, %89
  %162 = icmp sgt i64 %89, 12
  %163 = and i1 %162, %161
  br i1 %163, label %164, label %214
164:
  %165 = load i64, ptr %133, align 8
  %166 = shl i64 2048, %99
  %167 = add nsw i64 %165, %166
  %168 = add i64 %1, 152
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = shl i64 8, %89
  %172 = add i64 %1, 160
  %173 = inttoptr i64 %172 to ptr
  %174 = load i64, ptr %173, align 8
  %175 = inttoptr i64 %170 to ptr
  %176 = tail call i64 %175(i64 %167, i64 %171, i64 %174)
  br label %214
177:
  %178 = icmp eq i64 %181, %139
  br i1 %178, label %150, label %179
179:
  %180 = phi i64 [ 0, %141 ], [ %181, %177 ]
  %181 = add nuw nsw i64 %180, 1
  %182 = shl i64 %180, 3
  %183 = add i64 %137, %182
  %184 = inttoptr i64 %183 to ptr
  %185 = load i64, ptr %184, align 8
  %186 = icmp eq i64 %185, 0
  br i1 %186, label %177, label %146
187:
  %188 = phi i64 [ %149, %146 ], [ %195, %187 ]
  %189 = and i64 %188, %145
  %190 = shl i64 %189, 3
  %191 = add i64 %148, %190
  %192 = inttoptr i64 %191 to ptr
  %193 = load i64, ptr %192, align 8
  %194 = icmp eq i64 %193, 0
  %195 = add nuw nsw i64 %189, 1
  br i1 %194, label %196, label %187
196:
  store atomic i64 %185, ptr %192 release, align 8
  br label %177
197:
  %198 = phi i64 [ %157, %154 ], [ %212, %197 ]
  %199 = phi i64 [ %157, %154 ], [ %207, %197 ]
  %200 = phi i64 [ 0, %154 ], [ %201, %197 ]
  %201 = add nuw nsw i64 %200, 1
  %202 = shl i64 %200, 3
  %203 = load i64, ptr %84, align 8
  %204 = add i64 %203, %202
  %205 = inttoptr i64 %204 to ptr
  %206 = load atomic i64, ptr %205 acquire, align 8
  %207 = tail call i64 @llvm.smin.i64(i64 %206, i64 %199)
  %208 = load i64, ptr %84, align 8
  %209 = add i64 %208, %202
  %210 = inttoptr i64 %209 to ptr
  %211 = load atomic i64, ptr %210 acquire, align 8
  %212 = tail call i64 @llvm.smax.i64(i64 %211, i64 %198)
  %213 = icmp eq i64 %201, 256
  br i1 %213, label %158, label %197
214:
  %215 = phi i64 [ %105, %102 ], [ %135, %158 ], [ %135, %164 ]
  %216 = phi ptr [ %104, %102 ], [ %133, %158 ], [ %133, %164 ]
  %217 = phi i64 [ %89, %102 ], [ %157, %158 ], [ %157, %164 ]
  %218 = load i64, ptr %91, align 8
  %219 = add nsw i64 %218, %93
  %220 = inttoptr i64 %219 to ptr
  store i64 %97, ptr %220, align 8
  %221 = load i64, ptr %216, align 8
  %222 = add nsw i64 %217, -8
  %223 = shl i64 %215, %222
  %224 = add nsw i64 %221, %223
  %225 = shl nuw i64 %6, 32
  %226 = or i64 %225, %81
  %227 = shl nsw i64 -1, %222
  %228 = xor i64 %227, -1
  %229 = lshr i64 %226, 32
  br label %230
230:
  %231 = phi i64 [ %229, %214 ], [ %238, %230 ]
  %232 = and i64 %231, %228
  %233 = shl i64 %232, 3
  %234 = add i64 %224, %233
  %235 = inttoptr i64 %234 to ptr
  %236 = load i64, ptr %235, align 8
  %237 = icmp eq i64 %236, 0
  %238 = add nuw nsw i64 %232, 1
  br i1 %237, label %239, label %230
239:
  store atomic i64 %226, ptr %235 release, align 8
  br label %106
240:
  %241 = icmp sgt i64 %4, -2
  br i1 %241, label %242, label %106
242:
  %243 = add nsw i64 %4, 2
  br label %244
244:
  %245 = phi i64 [ %247, %244 ], [ %243, %242 ]
  %246 = phi i64 [ %248, %244 ], [ 0, %242 ]
  %247 = add nsw i64 %245, -1
  %248 = add nuw nsw i64 %246, 1
  %249 = shl i64 %246, 2
  %250 = add i64 %249, %8
  %251 = inttoptr i64 %250 to ptr
  store i32 0, ptr %251, align 4
  %252 = icmp samesign ugt i64 %245, 1
  br i1 %252, label %244, label %106
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define i64 @read_rows(i64 %0, i64 %1, i64 %2, ptr %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = alloca i64, align 8
  %9 = add i64 %0, 40
  %10 = inttoptr i64 %9 to ptr
  store i64 0, ptr %10, align 8
  %11 = add i64 %0, 112
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = add i64 %0, 48
  %15 = inttoptr i64 %14 to ptr
  store i64 %13, ptr %15, align 8
  %16 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %17 = ptrtoint ptr %16 to i64
  %18 = add i64 %0, 32
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = add i64 %20, 168
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = sub nsw i64 %17, %23
  %25 = add i64 %0, 128
  %26 = inttoptr i64 %25 to ptr
  store i64 %24, ptr %26, align 8
  %27 = load i64, ptr %19, align 8
  %28 = add i64 %27, 336
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = sub nsw i64 %5, %30
  %32 = shl nsw i64 %31, 1
  %33 = load i64, ptr %15, align 8
  %34 = icmp slt i64 %4, 1
  br i1 %34, label %218, label %35
35:
  %36 = ptrtoint ptr %3 to i64
  %37 = shl nsw i64 %5, 3
  %38 = shl nsw i64 %30, 3
  %39 = icmp slt i64 %31, 1
  %40 = icmp eq i64 %6, 0
  %41 = icmp eq i64 %30, 0
  %42 = select i1 %40, i1 true, i1 %41
  %43 = add i64 %0, 184
  %44 = inttoptr i64 %43 to ptr
  %45 = add i64 %0, 56
  %46 = inttoptr i64 %45 to ptr
  %47 = add i64 %0, 64
  %48 = inttoptr i64 %47 to ptr
  %49 = add i64 %0, 88
  %50 = inttoptr i64 %49 to ptr
  br label %208
51:
  %52 = add nsw i64 %213, %38
  br i1 %39, label %217, label %53
53:
  %54 = phi i64 [ %57, %53 ], [ 0, %51 ]
  %55 = phi i64 [ %56, %53 ], [ %31, %51 ]
  %56 = add nsw i64 %55, -1
  %57 = add i64 %54, 8
  %58 = add nsw i64 %52, %54
  %59 = add nsw i64 %54, %33
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 1
  %62 = inttoptr i64 %58 to ptr
  store i64 %61, ptr %62, align 1
  %63 = icmp samesign ugt i64 %55, 1
  br i1 %63, label %53, label %217
64:
  %65 = load i64, ptr %19, align 8
  %66 = add i64 %65, 336
  %67 = inttoptr i64 %66 to ptr
  %68 = load i64, ptr %67, align 8
  %69 = shl i64 %68, 3
  %70 = load i64, ptr %15, align 8
  %71 = add i64 %69, %213
  %72 = add i64 %65, 368
  %73 = inttoptr i64 %72 to ptr
  %74 = load i64, ptr %73, align 8
  %75 = icmp eq i64 %74, 0
  br i1 %75, label %194, label %76
76:
  %77 = add i64 %65, 352
  %78 = inttoptr i64 %77 to ptr
  %79 = add i64 %65, 360
  %80 = inttoptr i64 %79 to ptr
  %81 = add i64 %65, 312
  %82 = inttoptr i64 %81 to ptr
  %83 = add i64 %65, 328
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = add i64 %85, %68
  %87 = shl i64 %86, 3
  %88 = load i64, ptr %82, align 8
  %89 = load i64, ptr %80, align 8
  %90 = or i64 %89, %88
  %91 = load i64, ptr %78, align 8
  %92 = inttoptr i64 %91 to ptr
  %93 = tail call i64 %92(i64 %0, i64 %71, i64 %87, i64 1, i64 %90)
  %94 = load i64, ptr %19, align 8
  %95 = add i64 %94, 336
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  %98 = shl i64 %97, 3
  br label %194
99:
  %100 = add i64 %196, 312
  %101 = inttoptr i64 %100 to ptr
  %102 = load i64, ptr %101, align 8
  %103 = icmp eq i64 %102, 0
  %104 = add i64 %196, 432
  %105 = inttoptr i64 %104 to ptr
  br i1 %103, label %106, label %144
106:
  %107 = load i64, ptr %105, align 8
  %108 = ashr i64 %107, 1
  %109 = icmp slt i64 %108, 4
  br i1 %109, label %121, label %110
110:
  %111 = phi i64 [ %119, %110 ], [ 4, %106 ]
  %112 = phi i64 [ %111, %110 ], [ 0, %106 ]
  %113 = shl nsw i64 %112, 3
  %114 = add nsw i64 %113, %197
  %115 = add nsw i64 %113, %213
  %116 = inttoptr i64 %114 to ptr
  %117 = load <4 x i64>, ptr %116, align 8
  %118 = inttoptr i64 %115 to ptr
  store <4 x i64> %117, ptr %118, align 8
  %119 = add nuw nsw i64 %111, 4
  %120 = icmp sgt i64 %119, %108
  br i1 %120, label %121, label %110
121:
  %122 = phi i64 [ 0, %106 ], [ %111, %110 ]
  %123 = and i64 %107, 4
  %124 = icmp eq i64 %123, 0
  br i1 %124, label %133, label %125
125:
  %126 = shl nsw i64 %122, 3
  %127 = add nsw i64 %126, %197
  %128 = add nsw i64 %126, %213
  %129 = inttoptr i64 %127 to ptr
  %130 = load <2 x i64>, ptr %129, align 8
  %131 = inttoptr i64 %128 to ptr
  store <2 x i64> %130, ptr %131, align 8
  %132 = or disjoint i64 %122, 2
  br label %133
133:
  %134 = phi i64 [ %132, %125 ], [ %122, %121 ]
  %135 = and i64 %107, 2
  %136 = icmp eq i64 %135, 0
  br i1 %136, label %144, label %137
137:
  %138 = shl i64 %134, 3
  %139 = add i64 %138, %197
  %140 = inttoptr i64 %139 to ptr
  %141 = load i64, ptr %140, align 8
  %142 = add i64 %138, %213
  %143 = inttoptr i64 %142 to ptr
  store i64 %141, ptr %143, align 8
  br label %144
144:
  %145 = phi i64 [ %108, %133 ], [ %108, %137 ], [ 0, %99 ]
  %146 = shl nsw i64 %145, 1
  %147 = load i64, ptr %105, align 8
  %148 = sub i64 %147, %146
  %149 = icmp slt i64 %148, 1
  br i1 %149, label %205, label %167
150:
  %151 = load i64, ptr %44, align 8
  store i64 %197, ptr %46, align 8
  store i64 %151, ptr %48, align 8
  %152 = load i64, ptr %15, align 8
  %153 = add i64 %196, 312
  %154 = inttoptr i64 %153 to ptr
  %155 = load i64, ptr %154, align 8
  %156 = load i64, ptr %50, align 8
  %157 = inttoptr i64 %156 to ptr
  %158 = tail call i64 %157(i64 %0, i64 %155)
  %159 = load i64, ptr %10, align 8
  %160 = icmp eq i64 %159, 0
  br i1 %160, label %161, label %205
161:
  %162 = load i64, ptr %15, align 8
  %163 = sub nsw i64 %162, %152
  %164 = freeze i64 %163
  %165 = ashr i64 %164, 2
  %166 = icmp slt i64 %165, 1
  br i1 %166, label %205, label %184
167:
  %168 = phi i64 [ %171, %167 ], [ %146, %144 ]
  %169 = phi i64 [ %170, %167 ], [ %148, %144 ]
  %170 = add nsw i64 %169, -1
  %171 = add i64 %168, 1
  %172 = shl i64 %168, 3
  %173 = add i64 %172, %203
  %174 = inttoptr i64 %173 to ptr
  %175 = load i64, ptr %174, align 8
  %176 = shl i64 %175, 2
  %177 = add i64 %176, %197
  %178 = inttoptr i64 %177 to ptr
  %179 = load i32, ptr %178, align 4
  %180 = shl i64 %168, 2
  %181 = add i64 %180, %213
  %182 = inttoptr i64 %181 to ptr
  store i32 %179, ptr %182, align 4
  %183 = icmp samesign ugt i64 %169, 1
  br i1 %183, label %167, label %205
184:
  %185 = phi i64 [ %186, %184 ], [ 0, %161 ]
  %186 = add nuw nsw i64 %185, 1
  %187 = shl i64 %185, 2
  %188 = add i64 %187, %152
  %189 = inttoptr i64 %188 to ptr
  %190 = load i32, ptr %189, align 4
  %191 = add i64 %187, %213
  %192 = inttoptr i64 %191 to ptr
  store i32 %190, ptr %192, align 4
  %193 = icmp eq i64 %186, %165
  br i1 %193, label %205, label %184
194:
  %195 = phi i64 [ %98, %76 ], [ %69, %64 ]
  %196 = phi i64 [ %94, %76 ], [ %65, %64 ]
  %197 = phi i64 [ %93, %76 ], [ %71, %64 ]
  %198 = add i64 %213, -8
  %199 = add i64 %198, %195
  %200 = inttoptr i64 %199 to ptr
  store i64 0, ptr %200, align 8
  %201 = add i64 %196, 424
  %202 = inttoptr i64 %201 to ptr
  %203 = load i64, ptr %202, align 8
  %204 = icmp eq i64 %203, 0
  br i1 %204, label %150, label %99
205:
  store i64 %70, ptr %15, align 8
  br label %206
206:
  %207 = icmp eq i64 %211, %4
  br i1 %207, label %218, label %208
208:
  %209 = phi i64 [ %2, %35 ], [ %214, %206 ]
  %210 = phi i64 [ 0, %35 ], [ %211, %206 ]
  %211 = add nuw nsw i64 %210, 1
  %212 = mul nsw i64 %37, %210
  %213 = add nsw i64 %212, %36
  store i64 0, ptr %8, align 8
  call fastcc void @push_values_1(ptr %8, i64 %0, i64 %1, i64 %209, i64 %32)
  %214 = load i64, ptr %8, align 8
  store i64 %33, ptr %15, align 8
  %215 = load i64, ptr %10, align 8
  %216 = icmp eq i64 %215, 0
  br i1 %216, label %51, label %218
217:
  br i1 %42, label %206, label %64
218:
  %219 = load i64, ptr %10, align 8
  ret i64 %219
}
define i64 @find_violation(i64 %0, ptr %1, i64 %2, i64 %3) nounwind {
  %5 = add i64 %0, 40
  %6 = inttoptr i64 %5 to ptr
  store i64 0, ptr %6, align 8
  %7 = add i64 %0, 112
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %0, 48
  %11 = inttoptr i64 %10 to ptr
  store i64 %9, ptr %11, align 8
  %12 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %13 = ptrtoint ptr %12 to i64
  %14 = add i64 %0, 32
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add i64 %16, 168
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = sub nsw i64 %13, %19
  %21 = add i64 %0, 128
  %22 = inttoptr i64 %21 to ptr
  store i64 %20, ptr %22, align 8
  %23 = load i64, ptr %15, align 8
  %24 = ptrtoint ptr %1 to i64
  %25 = add i64 %23, 336
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = tail call i64 @llvm.smax.i64(i64 %2, i64 0)
  %29 = add i64 %0, 184
  %30 = inttoptr i64 %29 to ptr
  %31 = add i64 %0, 56
  %32 = inttoptr i64 %31 to ptr
  %33 = add i64 %0, 64
  %34 = inttoptr i64 %33 to ptr
  %35 = add i64 %23, 272
  %36 = inttoptr i64 %35 to ptr
  %37 = add i64 %0, 88
  %38 = inttoptr i64 %37 to ptr
  br label %39
39:
  %40 = phi i64 [ 0, %4 ], [ %43, %51 ]
  %41 = icmp eq i64 %40, %28
  br i1 %41, label %66, label %42
42:
  %43 = add nuw i64 %40, 1
  %44 = mul i64 %40, %3
  %45 = add i64 %44, %27
  %46 = shl i64 %45, 3
  %47 = add i64 %46, %24
  %48 = load i64, ptr %30, align 8
  store i64 %47, ptr %32, align 8
  store i64 %48, ptr %34, align 8
  %49 = load i64, ptr %36, align 8
  %50 = icmp eq i64 %49, 0
  br i1 %50, label %51, label %54
51:
  %52 = load i64, ptr %6, align 8
  %53 = icmp eq i64 %52, 0
  br i1 %53, label %39, label %66
54:
  %55 = load i64, ptr %38, align 8
  %56 = inttoptr i64 %55 to ptr
  %57 = tail call i64 %56(i64 %0, i64 %49)
  %58 = and i64 %57, -257
  %59 = icmp eq i64 %58, 2
  br i1 %59, label %64, label %60
60:
  %61 = load i64, ptr %6, align 8
  %62 = icmp eq i64 %61, 8
  br i1 %62, label %64, label %63
63:
  store i64 2, ptr %6, align 8
  br label %64
64:
  %65 = icmp eq i64 %57, 258
  br i1 %65, label %51, label %66
66:
  %67 = phi i64 [ %40, %51 ], [ %40, %64 ], [ -1, %39 ]
  ret i64 %67
}
declare i64 @llvm.smin.i64(i64, i64)
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
